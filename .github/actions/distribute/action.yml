name: Distribute
description: Builds the program and the wheel for this system, and keeps them as an artifact of the run.

runs:
  using: composite
  steps:
    - uses: actions/setup-python@v7
      with:
        python-version: "3.11"
    - run: rustup target add wasm32-unknown-unknown && src/web/build.sh
      shell: bash
    - run: FOLKMOOT_WEB_ENGINE=target/web/engine.wasm.gz .ci/dist
      shell: bash
    - uses: actions/upload-artifact@v7
      with:
        name: release-${{ runner.os }}
        path: target/dist/offered/*
        if-no-files-found: error
