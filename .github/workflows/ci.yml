# Tests on Linux, macOS and Windows. A version tag or a manual start also builds the workbench's page, and a program and a wheel for each
# system whose own tests pass. A tag attaches them to its release.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

env:
  # The oldest Rust that the project supports.
  RUSTUP_TOOLCHAIN: "1.100"
  # The address of the published workbench, for the links that every program of a release offers.
  FOLKMOOT_SITE: ${{ vars.FOLKMOOT_SITE }}

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install --no-self-update --profile minimal "$RUSTUP_TOOLCHAIN"
      - run: cargo test --locked
      - run: .ci/ignored gate

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install --no-self-update --profile minimal "$RUSTUP_TOOLCHAIN"
      - run: cargo test --locked
      - run: .ci/ignored gate
      - if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
        uses: ./.github/actions/distribute

  python:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install --no-self-update --profile minimal "$RUSTUP_TOOLCHAIN"
      - run: cargo build --release --locked
      - run: .ci/tools python && .ci/python install && .ci/python tests

  # The whole workbench as one page.
  site:
    needs: test
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install --no-self-update --profile minimal "$RUSTUP_TOOLCHAIN"
      - run: rustup target add wasm32-unknown-unknown
      - run: FOLKMOOT_WEB_ENGINE=$(src/web/build.sh) cargo build --release --locked
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .ci/tools firefox && node --test tests/browser/file.mjs
      - run: target/release/folkmoot serve --out site/index.html
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - run: mkdir offered && cp site/index.html offered/folkmoot.html && .ci/licences >offered/LICENSES-THIRD-PARTY.txt
      - uses: actions/upload-artifact@v7
        with:
          name: release-workbench
          path: offered/*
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

  release:
    needs: test
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install --no-self-update --profile minimal "$RUSTUP_TOOLCHAIN"
      - uses: ./.github/actions/distribute

  # Attaches whatever was built to the release of a tag, which is made as a draft if there is none yet.
  attach:
    needs: [test, python, site, release, other-systems]
    if: ${{ !cancelled() && github.ref_type == 'tag' && needs.test.result == 'success' && needs.python.result == 'success' }}
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    env:
      GH_REPO: ${{ github.repository }}
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          merge-multiple: true
          path: offered
      - run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md."
          gh release upload "$GITHUB_REF_NAME" offered/* --clobber
