; Installs Kinfolio for one user, without the rights of an administrator.
; scripts/packaging/windows-installer builds this.
; The library is in $LOCALAPPDATA\kinfolio. Nothing here touches it.
!if ${NSIS_PTR_SIZE} = 4
  Unicode true
!endif
!include LogicLib.nsh
!include MUI2.nsh

!define OUT "..\..\target\package-windows"
!define ID "app.kinfolio.desktop"
!define APP "$INSTDIR\kinfolio-desktop.exe"
!define CLASSES "Software\Classes"
!define WINDOWS "Software\Microsoft\Windows\CurrentVersion"
!define LISTED "${WINDOWS}\Uninstall\Kinfolio"
!define WEBVIEW2 "Software\Microsoft\EdgeUpdate\Clients\{F3017226-FE2A-4295-8BDF-00C3A9A7E4C5}"

Name Kinfolio
OutFile "${OUT}\kinfolio-${VERSION}-setup.exe"
InstallDir "$LOCALAPPDATA\Programs\Kinfolio"
RequestExecutionLevel user
ManifestDPIAware true
AllowSkipFiles off

!define MUI_ICON "..\..\icons\icon.ico"
!define MUI_FINISHPAGE_RUN "${APP}"
!define MUI_UNCONFIRMPAGE_TEXT_TOP "$(PhotosStay)"
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English
!insertmacro MUI_LANGUAGE German

LangString PhotosStay ${LANG_ENGLISH} "Kinfolio will be removed. Your photos stay on this PC."
LangString PhotosStay ${LANG_GERMAN} "Kinfolio wird entfernt. Ihre Fotos bleiben auf diesem PC."
LangString Running ${LANG_ENGLISH} "Kinfolio is running. Quit it, then try again."
LangString Running ${LANG_GERMAN} "Kinfolio ist noch offen. Beenden Sie es, und versuchen Sie es erneut."
LangString NoWebView ${LANG_ENGLISH} "Kinfolio needs Microsoft's WebView2, which this PC lacks. Download it now?"
LangString NoWebView ${LANG_GERMAN} "Kinfolio braucht WebView2 von Microsoft, das hier fehlt. Jetzt herunterladen?"

; Windows lets nobody write to a program that runs.
!macro WaitUntilClosed PROGRAM
  ${While} ${FileExists} "${PROGRAM}"
    FileOpen $0 "${PROGRAM}" a
    ${If} $0 != ""
      FileClose $0
      ${Break}
    ${EndIf}
    MessageBox MB_RETRYCANCEL "$(Running)" /SD IDCANCEL IDRETRY +2
    Abort
  ${EndWhile}
!macroend

Section
  !insertmacro WaitUntilClosed "${APP}"
  !insertmacro WaitUntilClosed "$INSTDIR\kinfolio.exe"
  SetOutPath $INSTDIR
  File /r "${OUT}\files\*"
  WriteUninstaller "$INSTDIR\uninstall.exe"
  CreateShortcut "$SMPROGRAMS\Kinfolio.lnk" "${APP}"

  WriteRegStr HKCU "${LISTED}" DisplayName Kinfolio
  WriteRegStr HKCU "${LISTED}" DisplayVersion "${VERSION}"
  WriteRegStr HKCU "${LISTED}" DisplayIcon "${APP}"
  WriteRegStr HKCU "${LISTED}" UninstallString '"$INSTDIR\uninstall.exe"'
  ; Notifications appear only for a known identifier.
  WriteRegStr HKCU "${CLASSES}\AppUserModelId\${ID}" DisplayName Kinfolio
  ; This offers Kinfolio under "Open with". The usual program for photos stays the same.
  WriteRegStr HKCU "${CLASSES}\Applications\kinfolio-desktop.exe" FriendlyAppName Kinfolio
  WriteRegStr HKCU "${CLASSES}\Applications\kinfolio-desktop.exe\shell\open\command" "" '"${APP}" "%1"'
  WriteRegStr HKCU "${CLASSES}\SystemFileAssociations\image\OpenWithList\kinfolio-desktop.exe" "" ""
  WriteRegStr HKCU "${CLASSES}\SystemFileAssociations\video\OpenWithList\kinfolio-desktop.exe" "" ""

  SetRegView 32
  ReadRegStr $0 HKLM "${WEBVIEW2}" pv
  ReadRegStr $1 HKCU "${WEBVIEW2}" pv
  ${If} "$0$1" == ""
    MessageBox MB_YESNO "$(NoWebView)" /SD IDNO IDNO +2
    ExecShell open "https://go.microsoft.com/fwlink/p/?LinkId=2124703"
  ${EndIf}
SectionEnd

Section Uninstall
  !insertmacro WaitUntilClosed "${APP}"
  !insertmacro WaitUntilClosed "$INSTDIR\kinfolio.exe"
  DeleteRegKey HKCU "${LISTED}"
  DeleteRegKey HKCU "${CLASSES}\AppUserModelId\${ID}"
  DeleteRegKey HKCU "${CLASSES}\Applications\kinfolio-desktop.exe"
  DeleteRegKey HKCU "${CLASSES}\SystemFileAssociations\image\OpenWithList\kinfolio-desktop.exe"
  DeleteRegKey HKCU "${CLASSES}\SystemFileAssociations\video\OpenWithList\kinfolio-desktop.exe"
  DeleteRegValue HKCU "${WINDOWS}\Run" "${ID}"
  Delete "$SMPROGRAMS\Kinfolio.lnk"
  ; It names each file, because people may have put their own into this folder.
  !include "${OUT}\remove.nsh"
  Delete "$INSTDIR\uninstall.exe"
  RMDir $INSTDIR
SectionEnd
