# shellcheck shell=bash
# The flags for the JVM, for bin/synod of the packages and for ./synod. The launcher sources this file with its own
# arguments, and gets the flags in the array "options". Those of SYNOD_JAVA_OPTS come last, so they win.

# Split at blanks and line ends, but without looking for files that match a flag such as -Xlog:gc*.
read -r -d '' -a own_options <<<"${SYNOD_JAVA_OPTS:-}" || true
# All flags of the user, also from the variables and the files that the JVM reads itself.
user_options="${SYNOD_JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-}"
read -r -d '' -a words <<<"$user_options" || true
for word in ${words[@]+"${words[@]}"}; do
  case $word in
    @*) user_options+=" $(sed 's/#.*//' 2>/dev/null <"${word#@}" || true)" ;;
    -XX:VMOptionsFile=*) user_options+=" $(cat -- "${word#*=}" 2>/dev/null || true)" ;;
  esac
done

options=(
  # What agrona, Netty, Kryo and Guice need below the JDK. A JVM that does not know one of these ignores it.
  -XX:+IgnoreUnrecognizedVMOptions
  --sun-misc-unsafe-memory-access=allow
  --enable-native-access=ALL-UNNAMED
  --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED
  # Without its file in /tmp the JVM never waits for that disk inside a pause.
  -XX:+PerfDisableSharedMem
  # A node out of memory must stop, not limp.
  -XX:+ExitOnOutOfMemoryError
)

# glibc has eight pools of memory for each core, and each keeps what RocksDB has freed in it.
export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-4}

# The JVM does not start with two collectors.
if [[ ! $user_options =~ -XX:\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC && ${1:-} != bench ]]; then
  # On two cores it copies the retained log far cheaper than G1 does. 'bench' measures what applications get.
  options+=(-XX:+UseParallelGC)
fi

few_cores=
if [[ $(getconf _NPROCESSORS_ONLN 2>/dev/null) == [1-4] ]]; then few_cores=yes; fi
less_inlining=(-XX:FreqInlineSize=50 -XX:InlineSmallCode=500)

case ${1:-} in
  server)
    # A server compiles only what it uses often: else the compiler needs half of the processor time of a start. Guice
    # calls the few methods that it needs by reflection, which takes less time than to generate classes for them.
    options+=(-XX:CompileThresholdScaling=3 -Dguice_bytecode_gen_option=DISABLED)
    # A compiler that shares its core with the load would otherwise need minutes after each restart.
    if [[ -n $few_cores ]]; then options+=("${less_inlining[@]}"); fi
    ;;
  bench)
    # The first use of a page is slow, and must not be part of a measurement. Subcommands start JVMs of their own.
    if [[ ${2:--} == -* && $user_options != *-Xms* && ! $* =~ --(help|peers|threads|rate|move|failover) ]]; then
      options+=(-XX:InitialRAMPercentage=12 -XX:MaxHeapFreeRatio=100 -XX:+AlwaysPreTouch)
    fi
    ;;
  sim)
    # The simulator runs a lot of code equally often. With less inlining the JVM compiles it much sooner.
    options+=("${less_inlining[@]}")
    # Its objects die young. A small young generation is used again and again; a large one costs page faults.
    # With more cores, and so more runs at a time, it would fill too often.
    if [[ $user_options != *-Xm* && -n $few_cores ]]; then
      options+=(-Xmn64m)
    fi
    ;;
esac
options+=(${own_options[@]+"${own_options[@]}"})
