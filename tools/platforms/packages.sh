#!/usr/bin/env bash
# packages.sh prints the packages that have files or branches for Windows.
set -euo pipefail
{
	git ls-files '*_windows.go' '*_windows_test.go'
	git grep -l 'GOOS [=!]= "windows"' -- '*.go' ':!*_test.go' ':!tools'
} | sed 's|^|./|; s|/[^/]*$||' | sort -u
