# pages.yml calls this for each push to main, and release.yml for each tag.
name: CI
on:
  pull_request:
  workflow_call:
permissions: {contents: read}
concurrency: {group: "ci-${{ github.ref }}", cancel-in-progress: true}
jobs:
  test:
    runs-on: ubuntu-24.04
    container: {image: "node:20-bookworm", options: --init --shm-size=1g}  # Debian 12 with Node.js 20
    timeout-minutes: 150
    steps:
    - uses: actions/checkout@v7
      with: {fetch-depth: 0, persist-credentials: false}  # clang-tidy reads what the last commits changed
    - uses: actions/cache@v6
      with: {path: ~/.cache, key: "ci-${{ github.sha }}", restore-keys: ci-}
    - run: git config --global --add safe.directory "$PWD"
    - run: tests/run ci
    - if: failure()
      uses: actions/upload-artifact@v7
      with: {name: logs, path: build/logs}
