@echo off
rem Runs corduroy.jar from this script's folder or from ..\lib.
rem JAVA_HOME selects the JVM, JAVA_OPTS adds options, and CORDUROY_CLASSPATH adds jars.
setlocal
set "corduroy_jar=%~dp0corduroy.jar"
if not exist "%corduroy_jar%" set "corduroy_jar=%~dp0..\lib\corduroy.jar"
set "corduroy_java=java.exe"
if defined JAVA_HOME set "corduroy_java=%JAVA_HOME:"=%\bin\java.exe"
if defined JAVA_HOME if not exist "%corduroy_java%" goto noJava
set "corduroy_path=%corduroy_jar%"
if defined CORDUROY_CLASSPATH set "corduroy_path=%corduroy_jar%;%CORDUROY_CLASSPATH%"
"%corduroy_java%" -Dio.netty.leakDetection.level=disabled --enable-native-access=ALL-UNNAMED %JAVA_OPTS% -cp "%corduroy_path%" io.corduroy.cli.Main %*
if %errorlevel% equ 9009 goto noJava
exit /b %errorlevel%

:noJava
echo corduroy: Java not found; install Java 17 or later, or set JAVA_HOME 1>&2
exit /b 127
