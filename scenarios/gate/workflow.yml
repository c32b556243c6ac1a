# Copy this to `.github/workflows/constitution.yml` in a clone of Folkmoot that holds your scenario and limits, and name them below.
# The job fails with exit code 4 where a limit is broken or not shown to hold; the plans that did it are kept with the run.
name: constitution
on: [push, pull_request]
permissions:
  contents: read
jobs:
  stress:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: >-
          cargo run --release --locked --no-default-features --
          stress scenarios/partnership.toml --gate scenarios/gate/limits.toml --out attacks
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: attacks
          path: attacks
