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

# The address of the published workbench, for the links that every program of a release offers.
env:
  FOLKMOOT_SITE: ${{ vars.FOLKMOOT_SITE }}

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
      - run: .ci/ignored gate
        shell: bash

  python:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - run: rustup update --no-self-update stable && rustup default stable
      - run: cargo build --release --locked
      - run: .ci/tools python && .ci/python install && .ci/python tests

  # The whole workbench as one page.
  site:
    needs: test
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - run: rustup update --no-self-update stable && rustup default stable
      - run: rustup target add wasm32-unknown-unknown
      - run: FOLKMOOT_WEB_ENGINE=$(src/web/build.sh) cargo build --release --locked
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: .ci/tools firefox && node --test tests/browser/file.mjs
      - run: target/release/folkmoot serve --out site/index.html
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - uses: actions/upload-artifact@v6
        with:
          name: workbench
          path: site/index.html
          if-no-files-found: error

  # The source of Pages must be "GitHub Actions", and the environment must allow the tags `v*`.
  deploy:
    needs: site
    if: vars.FOLKMOOT_SITE != ''
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      id-token: write
      pages: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

  # Attaches that page to the release of a tag, which is made as a draft if there is none yet.
  attach:
    needs: site
    if: github.ref_type == 'tag'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    env:
      GH_REPO: ${{ github.repository }}
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: workbench
      - run: |
          mv index.html folkmoot.html
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md."
          gh release upload "$GITHUB_REF_NAME" folkmoot.html --clobber

  release:
    needs: [test, python]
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
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - run: rustup target add wasm32-unknown-unknown && src/web/build.sh
      - run: FOLKMOOT_WEB_ENGINE=target/web/engine.wasm.gz .ci/dist
      - uses: actions/upload-artifact@v6
        with:
          name: folkmoot-${{ runner.os }}-${{ runner.arch }}
          path: target/dist/folkmoot.tar.gz
          if-no-files-found: error
      - uses: actions/upload-artifact@v6
        with:
          name: wheel-${{ runner.os }}-${{ runner.arch }}
          path: target/dist/wheels/*.whl
          if-no-files-found: error
