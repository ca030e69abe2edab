@echo off
rem Starts kq on Windows. bin/kq describes the variables; docs/deploy/windows.md lists the differences.
rem
rem cmd.exe parses text again after it expands a variable. So paths are always quoted and never arguments of CALL,
rem there is no delayed expansion and no block in parentheses, and the user's arguments are expanded once.
setlocal EnableExtensions DisableDelayedExpansion
set "_KQ_HOME=%~dp0.."
set "_KQ_JVM=%~dp0..\lib\jvm"
if "%_KQ_HOME:!\=%"=="%_KQ_HOME%" goto java
>&2 echo error: Java cannot read its jars below a directory whose name ends with an exclamation mark.
>&2 echo   next: rename that directory, or move kq out of it
exit /b 1

:java
rem KQ_JAVA_HOME is the only candidate if it is set. Otherwise JAVA_HOME comes before the PATH.
set "_KQ_VERSION="
set "_KQ_MAJOR=0"
set "_KQ_JDK="
if defined JAVA_HOME set "_KQ_JDK=%JAVA_HOME:"=%"
if defined KQ_JAVA_HOME set "_KQ_JDK=%KQ_JAVA_HOME:"=%"
set "_KQ_JAVA=%_KQ_JDK%\bin\java.exe"
if defined _KQ_JDK if exist "%_KQ_JAVA%" call :version_in_home
if %_KQ_MAJOR% GEQ 25 goto command
if defined KQ_JAVA_HOME goto no_java
set "_KQ_JAVA=java.exe"
call :version java.exe
if %_KQ_MAJOR% GEQ 25 goto command

:no_java
if not defined _KQ_VERSION set "_KQ_VERSION=none, or Java 8"
>&2 echo error: kq needs Java 25 or newer; found %_KQ_VERSION%.
>&2 echo   next: install a JDK and set JAVA_HOME or KQ_JAVA_HOME
exit /b 1

:command
set _KQ_OPTIONS="-Dkq.home=%_KQ_HOME%" "@%_KQ_JVM%\java-24"
if %_KQ_MAJOR% GEQ 26 set _KQ_OPTIONS=%_KQ_OPTIONS% "@%_KQ_JVM%\java-26"
set "_KQ_COMMAND=%~1"
if "%_KQ_COMMAND%"=="kafka-server-start" goto node_or_help
if not "%_KQ_COMMAND%"=="server" goto cli
for %%V in (start check-config show-config backup restore verify reclaim) do if "%~2"=="%%V" goto node_or_help
goto cli

:node_or_help
shift
if "%~1"=="--help" goto cli
if "%~1"=="-h" goto cli
if not "%~1"=="" goto node_or_help

set _KQ_OPTIONS="@%_KQ_JVM%\server" %_KQ_OPTIONS%
rem The dot keeps a final backslash from escaping the quote.
if defined KQ_LOG_DIR set _KQ_OPTIONS=%_KQ_OPTIONS% "-Dkq.log.dir=%KQ_LOG_DIR:"=%\."
if defined KQ_STOP_WITH_STDIN set _KQ_OPTIONS=%_KQ_OPTIONS% -Dkq.stop.when.stdin.closes=true
if not defined KQ_HEAP_OPTS set "KQ_HEAP_OPTS=-Xms128m -Xmx512m"
set _KQ_USER=%KQ_HEAP_OPTS% %KQ_JVM_OPTS%
set "_KQ_COLLECTOR=G1"
set "_KQ_LOGGER=ch.qos.logback.classic.spi.LogbackServiceProvider"
set "_KQ_MAIN=io.kq.broker.BrokerMain"
goto run

:cli
set "_KQ_KIND=cli-short"
for %%C in (perf inspect kafka-producer-perf-test kafka-consumer-perf-test kafka-e2e-latency) do if "%_KQ_COMMAND%"=="%%C" set "_KQ_KIND=cli-long"
set _KQ_OPTIONS="@%_KQ_JVM%\cli" "@%_KQ_JVM%\%_KQ_KIND%" %_KQ_OPTIONS% "-Djava.util.logging.config.file=%_KQ_JVM%\no-logging.properties"
set "_KQ_LARGE="
for %%C in (cluster reassign leaders node kafka-reassign-partitions kafka-leader-election) do if "%_KQ_COMMAND%"=="%%C" set "_KQ_LARGE=true"
if defined _KQ_LARGE set _KQ_OPTIONS=%_KQ_OPTIONS% "@%_KQ_JVM%\cli-large"
set "_KQ_RECORDS="
for %%C in (produce consume kafka-console-producer kafka-console-consumer kafka-console-share-consumer) do if "%_KQ_COMMAND%"=="%%C" set "_KQ_RECORDS=true"
if defined _KQ_RECORDS set _KQ_OPTIONS=%_KQ_OPTIONS% "@%_KQ_JVM%\cli-records"
set _KQ_USER=%KQ_CLI_OPTS%
set "_KQ_COLLECTOR=Serial"
if "%_KQ_KIND%"=="cli-long" set "_KQ_COLLECTOR=G1"
set "_KQ_LOGGER=org.slf4j.nop.NOPServiceProvider"
set "_KQ_MAIN=io.kq.cli.KqCommand"

:run
rem The JVM refuses to start with two collectors: the user's replaces the default.
set "_KQ_ALL=."
if defined _KQ_USER set "_KQ_ALL=%_KQ_ALL% %_KQ_USER:"=%"
if defined JAVA_TOOL_OPTIONS set "_KQ_ALL=%_KQ_ALL% %JAVA_TOOL_OPTIONS:"=%"
if defined JDK_JAVA_OPTIONS set "_KQ_ALL=%_KQ_ALL% %JDK_JAVA_OPTIONS:"=%"
if defined _JAVA_OPTIONS set "_KQ_ALL=%_KQ_ALL% %_JAVA_OPTIONS:"=%"
set "_KQ_CHOSEN=%_KQ_COLLECTOR%"
if not "%_KQ_ALL:+UseSerialGC=%"=="%_KQ_ALL%" set "_KQ_CHOSEN=Serial"
if not "%_KQ_ALL:+UseParallelGC=%"=="%_KQ_ALL%" set "_KQ_CHOSEN=Parallel"
if not "%_KQ_ALL:+UseG1GC=%"=="%_KQ_ALL%" set "_KQ_CHOSEN=G1"
if not "%_KQ_ALL:+UseZGC=%"=="%_KQ_ALL%" set "_KQ_CHOSEN=Z"
if not "%_KQ_ALL:+UseShenandoahGC=%"=="%_KQ_ALL%" set "_KQ_CHOSEN=Shenandoah"
if not "%_KQ_ALL:+UseEpsilonGC=%"=="%_KQ_ALL%" set "_KQ_CHOSEN=Epsilon"
if not "%_KQ_CHOSEN%"=="%_KQ_COLLECTOR%" set _KQ_OPTIONS=%_KQ_OPTIONS% -XX:-Use%_KQ_COLLECTOR%GC

rem The jars' full names would exceed the 8191 characters of a line. The wildcard includes two logging backends.
set _KQ_OPTIONS=%_KQ_OPTIONS% -Dslf4j.provider=%_KQ_LOGGER% -Dslf4j.internal.verbosity=WARN
"%_KQ_JAVA%" %_KQ_OPTIONS% %_KQ_USER% -cp "%_KQ_HOME%\lib\*" %_KQ_MAIN% %*
exit /b %ERRORLEVEL%

:version_in_home
rem FOR /F runs its command in another cmd.exe, which would strip the quotes of a path.
pushd "%_KQ_JDK%\bin"
call :version .\java.exe
popd
exit /b 0

:version
for /f "tokens=2" %%V in ('%1 --full-version 2^>nul') do set "_KQ_VERSION=%%V"
if defined _KQ_VERSION for /f "delims=.-+" %%M in ("%_KQ_VERSION%") do set "_KQ_MAJOR=%%M"
exit /b 0
