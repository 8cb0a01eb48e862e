name: Release
on:
  push: {tags: ["v*"]}
permissions: {contents: read}
jobs:
  ci:
    uses: ./.github/workflows/ci.yml
  build:
    runs-on: ubuntu-24.04
    container: {image: "node:20-bookworm", options: --init --shm-size=1g}  # the oldest system that the command line is for
    timeout-minutes: 180
    steps:
    - uses: actions/checkout@v7
      with: {persist-credentials: false}
    - run: web/toolchain/release.sh "$GITHUB_REF_NAME"
    - run: tests/run release
    - uses: actions/upload-artifact@v7
      with: {name: release, path: build/release}
  publish:
    needs: [ci, build]
    runs-on: ubuntu-24.04
    permissions: {contents: write}
    env: {GH_TOKEN: "${{ github.token }}", GH_REPO: "${{ github.repository }}"}
    steps:
    - uses: actions/download-artifact@v8
      with: {name: release}
    - run: gh release create "$GITHUB_REF_NAME" --verify-tag --title "Netsplit ${GITHUB_REF_NAME#v}" --notes-file RELEASE_NOTES.md ./*
