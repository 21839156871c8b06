@echo off
rem The command of the installed program. It calls java.exe, because Ctrl-C kills jpackage's launcher before the program can stop safely (JDK-8365790).
rem It has a folder of its own: beside Clusterarium.exe, Windows would prefer that file, which has no console.
setlocal DisableDelayedExpansion
set "image=%~dp0.."
set "thorough="
if "%~1"=="keys" set "thorough=-XX:TieredStopAtLevel=4"
if "%~1"=="migrate" set "thorough=-XX:TieredStopAtLevel=4"
"%image%\runtime\bin\java.exe" "@%image%\app\java.options" "-XX:AOTCache=%image%\app\clusterarium.aot" %thorough% %CLUSTERARIUM_OPTS% --module org.clusterarium.app/org.clusterarium.app.cli.Main %*
exit /b %ERRORLEVEL%
