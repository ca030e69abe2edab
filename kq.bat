@echo off
rem kq from a source checkout on Windows: builds itself when there is no build or the sources are newer than it, then
rem runs that build's bin\kq.bat. Needs a JDK (25 or newer) and Maven (3.10 or newer).
setlocal EnableExtensions DisableDelayedExpansion
set "_KQ_ROOT=%~dp0"
set "_KQ_JAVA=java.exe"
if defined JAVA_HOME set "_KQ_JAVA=%JAVA_HOME:"=%\bin\java.exe"
if defined KQ_JAVA_HOME set "_KQ_JAVA=%KQ_JAVA_HOME:"=%\bin\java.exe"

rem Exit code 3 is a failure that the program has explained. Any other comes from Java itself.
"%_KQ_JAVA%" -XX:TieredStopAtLevel=1 "%_KQ_ROOT%deploy\CheckoutBuild.java" "%_KQ_ROOT%." <nul
if %ERRORLEVEL% EQU 3 exit /b 1
if %ERRORLEVEL% NEQ 0 goto no_jdk

set /p _KQ_DIST=<"%_KQ_ROOT%deploy\target\dist.name"
"%_KQ_ROOT%deploy\target\%_KQ_DIST%\bin\kq.bat" %*
exit /b %ERRORLEVEL%

:no_jdk
>&2 echo error: building kq needs a JDK, 25 or newer.
>&2 echo   next: install one and set JAVA_HOME
exit /b 1
