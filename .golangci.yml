version: "2"
run:
  build-tags: [browser, docker, realservers, screenshots]
linters:
  default: standard
  enable:
    - bodyclose
    - copyloopvar
    - errorlint
    - forbidigo
    - gochecknoinits
    - gocritic
    - intrange
    - misspell
    - modernize
    - nolintlint
    - predeclared
    - revive
    - unconvert
    - unparam
    - usestdlibvars
    - usetesting
    - wastedassign
  settings:
    errcheck:
      exclude-functions:
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
        - (io.Closer).Close
        - (*google.golang.org/grpc.ClientConn).Close
        - (net.Conn).Close
        - (net.Listener).Close
        - (*net/http.Response).Body.Close
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: \.Skip(f|Now)?$
          pkg: ^testing$
          msg: use internal/test/testenv, which fails in CI
    gocritic:
      disabled-checks:
        - ifElseChain
    modernize:
      disable:
        - stringsbuilder
    nolintlint:
      require-explanation: true
      require-specific: true
    staticcheck:
      # Without suggestions of style (QF), and without ST1000, which repeats the package-comments rule of revive.
      checks: [all, -QF*, -ST1000]
    revive:
      rules:
        - name: context-as-argument
          arguments:
            - allow-types-before: "*testing.T,testing.TB"
        - name: dot-imports
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: exported
        - name: indent-error-flow
        - name: package-comments
        - name: receiver-naming
        - name: redefines-builtin-id
        - name: superfluous-else
        - name: unexported-return
        - name: unreachable-code
        - name: var-declaration
  exclusions:
    generated: strict
    presets:
      - std-error-handling
    rules:
      - path: _test\.go
        linters: [bodyclose, errcheck, unparam]
      # A comment at the end of the line is enough for a constant in a list.
      - linters: [revive]
        text: exported const .* should have comment
      # Examples show what a program would do.
      - path: example_test\.go
        linters: [gocritic]
        text: exitAfterDefer
      # The reference server repeats error texts of a Java server, and names fields as Nacos does.
      - path: ^refserver/
        text: (ST1005|ST1011|error strings should not be capitalized)
      - path: _test\.go
        text: should not use dot imports
formatters:
  enable:
    - gofmt
    - goimports
  settings:
    goimports:
      local-prefixes:
        - github.com/nacos-tck/nacos-tck
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
