#!/usr/bin/env bash
# wine.sh builds nacos-tck for Windows, and runs its main commands and the tests of its code for Windows under Wine.
# It needs Debian's packages wine, wine64 and binutils-mingw-w64-x86-64.
set -euo pipefail
cd "$(dirname "$0")/../.."
go=${GO:-go}
work=$(mktemp -d)
export WINEPREFIX=$work/prefix WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml=' GOOS=windows GOARCH=amd64
trap 'wineserver --kill || true; rm -rf "$work"' EXIT
wineboot --init

# Go takes random numbers from a library that Wine 8 lacks. This one forwards the call to an older function.
library=$WINEPREFIX/drive_c/windows/system32/bcryptprimitives.dll
if [ ! -e "$library" ]; then
	printf 'EXPORTS\nProcessPrng = advapi32.SystemFunction036\n' >"$work/forward.def"
	x86_64-w64-mingw32-as -o "$work/empty.o" /dev/null
	x86_64-w64-mingw32-ld --shared --entry 0 -o "$library" "$work/empty.o" "$work/forward.def"
fi

$go build -o "$work" ./cmd/nacos-tck
status=0
wine "$work/nacos-tck.exe" conformance || status=1
tools/platforms/commands.sh wine "$work/nacos-tck.exe" || status=1
$go test -short -exec wine $(tools/platforms/packages.sh) || status=1
exit $status
