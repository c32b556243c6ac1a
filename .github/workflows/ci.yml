# Tests on Linux, macOS and Windows. A version tag or a manual start also builds a release binary and a wheel for each, kept as artifacts of the run.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - run: rustup update --no-self-update stable && rustup default stable
      - run: cargo test --locked

  # The whole workbench as one page. The repository variable FOLKMOOT_SITE, its address on GitHub Pages, has it published.
  site:
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
      id-token: write
      pages: write
    env:
      FOLKMOOT_SITE: ${{ vars.FOLKMOOT_SITE }}
    steps:
      - uses: actions/checkout@v5
      - run: rustup update --no-self-update stable && rustup default stable
      - run: rustup target add wasm32-unknown-unknown
      - run: FOLKMOOT_WEB_ENGINE=$(src/web/build.sh) cargo build --release --locked
      - run: .ci/tools firefox && node --test tests/browser/file.mjs
      - run: target/release/folkmoot serve --out site/index.html
      - uses: actions/upload-pages-artifact@v4
        with:
          path: site
      - if: vars.FOLKMOOT_SITE != ''
        uses: actions/deploy-pages@v4

  release:
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - run: rustup update --no-self-update stable && rustup default stable
      - run: rustup target add wasm32-unknown-unknown && src/web/build.sh
      - run: FOLKMOOT_WEB_ENGINE=target/web/engine.wasm.gz cargo install --path . --locked --root dist --no-track
      - name: Run the main job in an empty folder
        run: |
          mkdir empty && cd empty
          ../dist/bin/folkmoot new partnership
          ../dist/bin/folkmoot run partnership.toml
      # A tar archive keeps the executable bit, which an artifact alone loses.
      - name: Archive the program with its manual pages and licences
        run: |
          dist/bin/folkmoot man --out dist/share/man/man1
          cp README.md LICENSE-APACHE LICENSE-MIT dist
          cp src/study/plots/font/LICENSE.txt dist/LICENSE-FONT
          mv dist folkmoot
          tar -czf folkmoot.tar.gz folkmoot
      - uses: actions/upload-artifact@v4
        with:
          name: folkmoot-${{ runner.os }}-${{ runner.arch }}
          path: folkmoot.tar.gz
          if-no-files-found: error
      - uses: actions/setup-python@v5
        with:
          python-version: "3.11"
      - name: Build the wheel
        run: |
          pip install 'maturin>=1.16,<2'
          FOLKMOOT_WEB_ENGINE=target/web/engine.wasm.gz maturin build --release --out wheels
      - name: Use the wheel in an empty folder
        run: |
          pip install wheels/*.whl
          mkdir empty-python && cd empty-python
          folkmoot new partnership
          python -c 'import folkmoot as fm; print(fm.load("partnership.toml").run(3), fm.power(fm.load("partnership")).text)'
      - uses: actions/upload-artifact@v4
        with:
          name: wheel-${{ runner.os }}-${{ runner.arch }}
          path: wheels/*.whl
          if-no-files-found: error
