name: Nacos conformance
description: Test whether a server behaves like Nacos, whether it has become slower, whether it survives faults, or whether a client library conforms
inputs:
  command:
    description: conformance, bench, chaos or client
    default: conformance
  target:
    description: >-
      Address of the server, such as http://127.0.0.1:8848. The action waits up to two minutes for it.
      Without target, process and dist, the built-in reference server is tested.
    default: ""
  process:
    description: Command that starts the server, such as ./server --port {port}. It is used instead of target.
    default: ""
  dist:
    description: A build of Nacos to start, as a folder or an archive. In the path of an archive, * can stand for the version.
    default: ""
  expectations:
    description: The file with accepted changes and known failures, after actions/checkout. For bench, it needs base.
    default: ""
  adapter:
    description: For client, the command that starts the adapter, such as python adapter.py. Without it, nacos-sdk-go is tested.
    default: ""
  flags:
    description: >-
      Other flags of the command, such as --level must or --threshold 'p99<20ms'.
      Quotes group words. Nothing else is special, not even a backslash.
    default: ""
  results:
    description: >-
      Directory for the reports, another one for each use in a job. They are also kept as an artifact of the job.
      Its name is nacos-tck-JOB-INDEX- and a random suffix, so download it with a pattern.
    default: nacos-tck-results
  inconclusive:
    description: What exit code 2 does, with which the run could not decide (fail or warn). After warn, the output exit-code is still 2.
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
    description: >-
      The old build to compare with. For conformance and bench, it is a start command, a distribution, an image or an address.
      For chaos, it is any of these but an address. The path of an archive may have a * that matches one file.
      For client, it is the command that starts the adapter of that build.
    default: ""
  base-key:
    description: >-
      For conformance, a text that changes whenever the old build or its environment does, such as its commit.
      With it, a complete baseline is cached, also if the comparison fails.
      The key of the cache also covers base, flags and the source of nacos-tck.
    default: ""
  max:
    description: For bench with baseline or base, the percentage by which the server may be worse, such as 10%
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
    - id: keys
      shell: bash
      env:
        BASE: ${{ inputs.base }}
        BASE_KEY: ${{ inputs.base-key }}
        FLAGS: ${{ inputs.flags }}
      run: |
        sum=(sha256sum)
        if ! command -v sha256sum > /dev/null; then sum=(shasum -a 256); fi
        digest() { "${sum[@]}" | cut -c 1-32; }

        # The ref of the action can be a branch, so only its files identify the version of nacos-tck.
        files=$(cd "$GITHUB_ACTION_PATH" && find . -name .git -prune -o -type f -exec "${sum[@]}" {} + | LC_ALL=C sort | digest)
        program=nacos-tck-$RUNNER_OS-$RUNNER_ARCH-$files
        echo "program=$program" >> "$GITHUB_OUTPUT"

        if [ -n "$BASE_KEY" ]; then
          settings=$(printf '%s\0' "$program" "$BASE_KEY" "$BASE" "$FLAGS" "$NACOS_TCK_USER" | digest)
          echo "baseline=nacos-tck-baseline-$settings" >> "$GITHUB_OUTPUT"
        fi
    - id: program
      uses: actions/cache/restore@v4
      with:
        path: ${{ runner.temp }}/nacos-tck
        key: ${{ steps.keys.outputs.program }}
    # This changes the Go version of later steps, so it is only for runners without any.
    - uses: actions/setup-go@v6
      if: steps.job.outputs.has-go != 'true' && steps.program.outputs.cache-hit != 'true'
      with: { go-version: "1.26", cache: false }
    - if: steps.program.outputs.cache-hit != 'true'
      shell: bash
      env: { CGO_ENABLED: "0", GOTOOLCHAIN: auto, GOWORK: "off", GOFLAGS: "", GOOS: "", GOARCH: "" }
      run: go -C "$GITHUB_ACTION_PATH" build -o "$RUNNER_TEMP/nacos-tck" ./cmd/nacos-tck
    - uses: actions/cache/save@v4
      if: steps.program.outputs.cache-hit != 'true'
      with:
        path: ${{ runner.temp }}/nacos-tck
        key: ${{ steps.keys.outputs.program }}
    - uses: actions/cache/restore@v4
      if: steps.keys.outputs.baseline
      with:
        path: ${{ runner.temp }}/${{ steps.keys.outputs.baseline }}
        key: ${{ steps.keys.outputs.baseline }}
    - id: test
      shell: bash
      env:
        COMMAND: ${{ inputs.command }}
        TARGET: ${{ inputs.target }}
        PROCESS: ${{ inputs.process }}
        INPUT_DIST: ${{ inputs.dist }} # the server inherits these variables, and the job may have set DIST for it
        INPUT_EXPECTATIONS: ${{ inputs.expectations }}
        BASELINE_CACHE: ${{ steps.keys.outputs.baseline }}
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
        if [ -n "$BASELINE_CACHE" ] && { [ -z "$BASE" ] || [ "$COMMAND" != conformance ]; }; then refuse "base-key needs base and command: conformance"; fi
        if [ -n "$BASELINE_CACHE" ] && [ -n "$BASELINE" ]; then refuse "expected base-key or baseline, found both"; fi
        if [ -n "$INPUT_EXPECTATIONS" ] && [ "$COMMAND" = bench ] && [ -z "$BASE" ]; then refuse "expectations with command: bench needs base"; fi
        if [ -n "$INPUT_DIST" ] && [ -n "$TARGET$PROCESS" ]; then refuse "expected one of dist, target and process, found several"; fi
        if [ -n "$BASELINE" ] && [ "$COMMAND" = client ]; then refuse "baseline needs command: conformance, bench or chaos"; fi
        if [ -n "$ADAPTER" ] && [ "$COMMAND" != client ]; then refuse "adapter needs command: client"; fi
        if [ -n "$TARGET$PROCESS$INPUT_DIST" ] && [ "$COMMAND" = client ]; then refuse "command client has its own servers: remove target, process and dist"; fi
        if [ -n "$BASE" ] && [ -n "$BASELINE" ] && [ "$COMMAND" = bench ]; then refuse "expected base or baseline, found both"; fi

        # find_archive replaces a pattern in the named variable by its file. A start command stays as it is.
        find_archive() {
          local pattern=${!1} found
          case $pattern in *'{port}'*) return 0 ;; *\**.zip | *\**.tar.gz) ;; *) return 0 ;; esac

          found=$(compgen -G "$pattern") || refuse "expected an archive at $pattern, found none: build it first"
          if [[ $found == *$'\n'* ]]; then refuse "expected one archive at $pattern, found ${found//$'\n'/, }"; fi
          printf -v "$1" %s "$found"
        }
        find_archive INPUT_DIST
        if [ "$COMMAND" != client ]; then find_archive BASE; fi

        cached=$RUNNER_TEMP/$BASELINE_CACHE/baseline.json.gz
        if [ -n "$BASELINE_CACHE" ] && [ -f "$cached" ]; then BASELINE=$cached; fi

        # Only quotes and white space are special in the flags: nothing is run, and a path of Windows keeps its backslashes.
        flags=(${INPUT_EXPECTATIONS:+--expectations "$INPUT_EXPECTATIONS"})
        word='' quote='' in_word=''
        while IFS= read -r -d '' -n 1 character; do
          case $quote$character in
            \'\' | \"\") quote= ;;
            \' | \") quote=$character in_word=true ;;
            [[:space:]])
              if [ -n "$in_word" ]; then flags+=("$word"); fi
              word='' in_word='' ;;
            *) word+=$character in_word=true ;;
          esac
        done <<< "$FLAGS"
        if [ -n "$quote" ]; then refuse "flags: expected a closing $quote"; fi
        server=(${TARGET:+--target "$TARGET" --wait 2m} ${PROCESS:+--process "$PROCESS"} ${INPUT_DIST:+--dist "$INPUT_DIST"})

        # A baseline that an earlier run has left must not get into the cache under the key of this base.
        made=$RESULTS/base/baseline.json.gz
        if [ -n "$BASELINE_CACHE" ] && [ -e "$made" ]; then refuse "results: expected a directory without an earlier run, found $made"; fi

        commands=$RANDOM$RANDOM$RANDOM
        echo "::stop-commands::$commands" # what a server answers must not be run as a command
        code=0
        notice=
        if [ "$COMMAND" = conformance ] || [ "$COMMAND" = chaos ]; then
          tck "$COMMAND" "${server[@]}" ${BASE:+--base "$BASE"} ${BASELINE:+--baseline "$BASELINE"} --out "$RESULTS" "${flags[@]}" || code=$?
        elif [ "$COMMAND" = client ]; then
          tck client ${ADAPTER:+--adapter "$ADAPTER"} ${BASE:+--base "$BASE"} --out "$RESULTS" "${flags[@]}" || code=$?
        elif [ -n "$BASE" ]; then
          tck bench pair "$SCENARIO" --a "$BASE" --b "${PROCESS:-$TARGET}$INPUT_DIST" ${TARGET:+--wait 2m} ${MAX:+--max "$MAX"} \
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

        # nacos-tck writes this file only if the run on the base was complete and usable.
        if [ -n "$BASELINE_CACHE" ] && [ -f "$made" ]; then
          mkdir -p "${cached%/*}"
          cp "$made" "$cached"
          echo "has-new-baseline=true" >> "$GITHUB_OUTPUT"
        fi

        if [ -n "$notice" ]; then echo "::notice::$notice"; fi
        if [ -f "$RESULTS/annotations.txt" ]; then cat "$RESULTS/annotations.txt"; fi
        if [ -f "$RESULTS/summary.md" ]; then cat "$RESULTS/summary.md" >> "$GITHUB_STEP_SUMMARY"; fi
        echo "exit-code=$code" >> "${GITHUB_OUTPUT:-/dev/null}"
        if [ "$code" = 2 ] && [ "$INCONCLUSIVE" = warn ]; then
          echo "::warning::nacos-tck could not decide: the summary of the job says why."
          code=0
        fi
        exit "$code"
    - uses: actions/cache/save@v4
      if: always() && steps.test.outputs.has-new-baseline == 'true'
      with:
        path: ${{ runner.temp }}/${{ steps.keys.outputs.baseline }}
        key: ${{ steps.keys.outputs.baseline }}
    - uses: actions/upload-artifact@v7
      if: always()
      with:
        name: nacos-tck-${{ github.job }}-${{ strategy.job-index }}${{ steps.job.outputs.suffix }}
        path: ${{ inputs.results }}
        if-no-files-found: ignore
