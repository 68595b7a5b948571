name: Nacos conformance
description: Test whether a server behaves like Nacos, whether it has become slower, whether it survives faults, or whether a client library conforms
inputs:
  command:
    description: conformance, bench, chaos or client
    default: conformance
  target:
    description: Address of the server, such as http://127.0.0.1:8848. Without it, the built-in reference server is tested.
    default: ""
  process:
    description: Command that starts the server, such as ./server --port {port}. It is used instead of target.
    default: ""
  adapter:
    description: For client, the command that starts the adapter, such as python adapter.py. Without it, nacos-sdk-go is tested.
    default: ""
  flags:
    description: Other flags of the command, such as --expectations known.yaml or --threshold 'p99<20ms'
    default: ""
  results:
    description: Directory for the reports, another one for each use in a job. They are also kept as an artifact of the job.
    default: nacos-tck-results
  inconclusive:
    description: What exit code 2 does, with which the run could not decide (fail or warn)
    default: fail
  scenario:
    description: For bench, the name or the file of the scenario; with base also all
    default: everyday
  baseline:
    description: >-
      The directory of the result to compare with. For conformance and chaos, it must have the results of the last good build.
      For bench, a directory without a result gets the new one.
    default: ""
  base:
    description: For bench, the server to compare with in the same test, as for bench pair --a
    default: ""
  max:
    description: For baseline and base, the percentage by which the server may be worse, such as 10%
    default: ""
outputs:
  exit-code:
    description: The exit code of nacos-tck
    value: ${{ steps.test.outputs.exit-code }}
runs:
  using: composite
  steps:
    - id: job
      shell: bash
      run: |
        if command -v go > /dev/null; then echo "has-go=true" >> "$GITHUB_OUTPUT"; fi
        # Artifacts need different names, and nothing tells two calls of a reusable workflow apart.
        echo "suffix=-$(od -An -N4 -tx1 /dev/urandom | tr -d ' \n')" >> "$GITHUB_OUTPUT"
    # This changes the Go version of later steps, so it is only for runners without any.
    - uses: actions/setup-go@v6
      if: steps.job.outputs.has-go != 'true'
      with: { go-version: "1.26", cache: false }
    - shell: bash
      env: { CGO_ENABLED: "0", GOTOOLCHAIN: auto, GOWORK: "off", GOFLAGS: "", GOOS: "", GOARCH: "" }
      run: go -C "$GITHUB_ACTION_PATH" build -o "$RUNNER_TEMP/nacos-tck" ./cmd/nacos-tck
    - id: test
      shell: bash
      env:
        COMMAND: ${{ inputs.command }}
        TARGET: ${{ inputs.target }}
        PROCESS: ${{ inputs.process }}
        ADAPTER: ${{ inputs.adapter }}
        FLAGS: ${{ inputs.flags }}
        RESULTS: ${{ inputs.results }}
        INCONCLUSIVE: ${{ inputs.inconclusive }}
        SCENARIO: ${{ inputs.scenario }}
        BASELINE: ${{ inputs.baseline }}
        BASE: ${{ inputs.base }}
        MAX: ${{ inputs.max }}
      run: |
        tck() { "$RUNNER_TEMP/nacos-tck" "$@"; }
        refuse() { echo "::error::$1"; exit 64; }
        case ${COMMAND:=conformance} in conformance | bench | chaos | client) ;; *) refuse "command: expected conformance, bench, chaos or client" ;; esac
        case ${INCONCLUSIVE:=fail} in fail | warn) ;; *) refuse "inconclusive: expected fail or warn" ;; esac
        if [ -n "$BASE" ] && [ "$COMMAND" != bench ]; then refuse "base needs command: bench"; fi
        if [ -n "$BASELINE" ] && [ "$COMMAND" = client ]; then refuse "baseline needs command: conformance, bench or chaos"; fi
        if [ -n "$ADAPTER" ] && [ "$COMMAND" != client ]; then refuse "adapter needs command: client"; fi
        if [ -n "$TARGET$PROCESS" ] && [ "$COMMAND" = client ]; then refuse "command client has its own servers: remove target and process"; fi
        if [ -n "$BASE" ] && [ -n "$BASELINE" ]; then refuse "expected base or baseline, found both"; fi

        # Only quotes and white space are special in the flags: nothing is run, and a path of Windows keeps its backslashes.
        flags=()
        word= quote= in_word=
        while IFS= read -r -d '' -n 1 character; do
          case $quote$character in
            \'\' | \"\") quote= ;;
            \' | \") quote=$character in_word=true ;;
            [[:space:]])
              if [ -n "$in_word" ]; then flags+=("$word"); fi
              word= in_word= ;;
            *) word+=$character in_word=true ;;
          esac
        done <<< "$FLAGS"
        if [ -n "$quote" ]; then refuse "flags: expected a closing $quote"; fi
        server=(${TARGET:+--target "$TARGET" --wait 2m} ${PROCESS:+--process "$PROCESS"})

        commands=$RANDOM$RANDOM$RANDOM
        echo "::stop-commands::$commands" # what a server answers must not be run as a command
        code=0
        notice=
        if [ "$COMMAND" = conformance ] || [ "$COMMAND" = chaos ]; then
          tck "$COMMAND" "${server[@]}" ${BASELINE:+--baseline "$BASELINE"} --out "$RESULTS" "${flags[@]}" || code=$?
        elif [ "$COMMAND" = client ]; then
          tck client ${ADAPTER:+--adapter "$ADAPTER"} --out "$RESULTS" "${flags[@]}" || code=$?
        elif [ -n "$BASE" ]; then
          tck bench pair "$SCENARIO" --a "$BASE" --b "${PROCESS:-$TARGET}" ${TARGET:+--wait 2m} ${MAX:+--max "$MAX"} \
            --out "$RESULTS" "${flags[@]}" || code=$?
        else
          tck bench run "$SCENARIO" "${server[@]}" --out "$RESULTS" "${flags[@]}" || code=$?
        fi
        if [ "$COMMAND" != bench ]; then
          : # only a load test can become its own baseline
        elif [ -n "$BASELINE" ] && [ -f "$BASELINE/result.json" ] && [ "$code" -le 2 ]; then
          compared=0
          tck bench gate "$RESULTS" --baseline "$BASELINE" ${MAX:+--max "$MAX"} --out "$RESULTS" || compared=$?
          tck bench report "$BASELINE" "$RESULTS" || true
          if [ "$code" != 1 ] && [ "$compared" != 0 ]; then code=$compared; fi
        elif [ -n "$BASELINE" ] && [ "$code" = 0 ] && ! grep -q '"value": "valid"' "$RESULTS/result.json"; then
          notice="There is no baseline yet, and only a valid result can become one."
          code=2
        elif [ -n "$BASELINE" ] && [ "$code" = 0 ]; then
          mkdir -p "$BASELINE"
          cp "$RESULTS/result.json" "$RESULTS/latency.hlog" "$BASELINE"
          notice="Nothing was compared: there was no baseline. This result is the baseline now."
        fi
        echo "::$commands::"

        if [ -n "$notice" ]; then echo "::notice::$notice"; fi
        if [ -f "$RESULTS/annotations.txt" ]; then cat "$RESULTS/annotations.txt"; fi
        if [ -f "$RESULTS/summary.md" ]; then cat "$RESULTS/summary.md" >> "$GITHUB_STEP_SUMMARY"; fi
        echo "exit-code=$code" >> "${GITHUB_OUTPUT:-/dev/null}"
        if [ "$code" = 2 ] && [ "$INCONCLUSIVE" = warn ]; then
          echo "::warning::nacos-tck could not decide: the summary of the job says why."
          code=0
        fi
        exit "$code"
    - uses: actions/upload-artifact@v7
      if: always()
      with:
        name: nacos-tck-${{ github.job }}-${{ strategy.job-index }}${{ steps.job.outputs.suffix }}
        path: ${{ inputs.results }}
        if-no-files-found: ignore
