@echo off
rem Starts Clusterarium on a JDK 25 or newer: JAVA_HOME, then the PATH, then the usual places.
rem Delayed expansion would drop exclamation marks from the arguments.
setlocal DisableDelayedExpansion
set "needed=25"
set "dist=%~dp0.."
set "java="

if defined JAVA_HOME call :consider "%JAVA_HOME%\bin\java.exe"
if not defined java for /f "delims=" %%j in ('where java 2^>nul') do call :consider "%%j"
if not defined java for %%r in ("%ProgramFiles%\Java" "%ProgramFiles%\Eclipse Adoptium" "%ProgramFiles%\Microsoft" "%ProgramFiles%\Zulu" "%ProgramFiles%\Amazon Corretto" "%USERPROFILE%\.jdks") do (
    if exist "%%~r" for /d %%d in ("%%~r\*") do call :consider "%%~d\bin\java.exe"
)
if not defined java (
    echo clusterarium: no JDK %needed% or newer found. Install one, or set JAVA_HOME to it. 1>&2
    exit /b 1
)
rem All launchers have this rule: see short.options, long.options and bulk.options.
set "work=long"
for %%c in (cluster sentinel incident help version completion) do if "%~1"=="%%c" set "work=short"
for %%c in (backup restore import) do if "%~1 %~2"=="cluster %%c" set "work=bulk"
for %%c in (keys migrate) do if "%~1"=="%%c" set "work=bulk"
if "%~1 %~2"=="sim run" set "work=bulk"
"%java%" "@%dist%\conf\jvm.options" "@%dist%\conf\%work%.options" %CLUSTERARIUM_OPTS% -p "%dist%\lib" -m org.clusterarium.app/org.clusterarium.app.cli.Main %*
exit /b %ERRORLEVEL%

:consider
if defined java exit /b 0
if not exist "%~1" exit /b 0
if not exist "%~dp1..\release" exit /b 0
set "version=0"
for /f "usebackq tokens=1,2 delims==.-" %%a in ("%~dp1..\release") do if "%%a"=="JAVA_VERSION" set version=%%b
set version=%version:"=%
if %version% GEQ %needed% set "java=%~1"
exit /b 0
