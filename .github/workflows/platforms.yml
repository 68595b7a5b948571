name: platforms
on:
  push: { branches: [main] }
  pull_request:
permissions:
  contents: read
jobs:
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run: { shell: bash }
    steps:
      - run: git config --global core.autocrlf false # tests compare files byte by byte
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with: { go-version-file: go.mod }
      - if: runner.os == 'Windows'
        run: choco install make --no-progress
      - run: go run ./cmd/nacos-tck conformance
      - if: ${{ !cancelled() }}
        run: go install ./cmd/nacos-tck && tools/platforms/commands.sh nacos-tck
      - if: ${{ !cancelled() }}
        run: make test
