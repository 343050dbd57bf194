/* Gives a folder a drive letter under Wine, as winecfg does: plug.exe LETTER [FOLDER]. Without a folder, the letter is
 * free again. A link in dosdevices is not enough, because only Wine's mount manager reads a drive's serial number. */
#include <stddef.h>
#include <stdio.h>
#include <windows.h>

/* Windows' error code for a letter without a drive, which mingw's headers lack. */
#define NO_SUCH_DEVICE 433

/* The request that Wine 8 adds to the mount manager, and its layout. */
#define DEFINE_UNIX_DRIVE CTL_CODE('m', 32, METHOD_BUFFERED, FILE_READ_ACCESS | FILE_WRITE_ACCESS)

struct drive {
    ULONG size, type, fs_type;
    DWORD serial;
    ULONGLONG unix_dev;
    WCHAR letter;
    USHORT mount_point_offset, device_offset, label_offset;
    char folder[4096];
};

int main(int count, char **arguments) {
    if (count < 2) return 2;
    struct drive drive = {.letter = arguments[1][0], .type = DRIVE_NO_ROOT_DIR};
    if (count > 2) {
        drive.type = DRIVE_FIXED;
        drive.mount_point_offset = offsetof(struct drive, folder);
        snprintf(drive.folder, sizeof drive.folder, "%s", arguments[2]);
    }
    HANDLE manager = CreateFileW(L"\\\\.\\MountPointManager", GENERIC_READ | GENERIC_WRITE,
                                 FILE_SHARE_READ | FILE_SHARE_WRITE, NULL, OPEN_EXISTING, 0, NULL);
    DWORD returned;
    if (DeviceIoControl(manager, DEFINE_UNIX_DRIVE, &drive, sizeof drive, NULL, 0, &returned, NULL)) return 0;
    int was_free = count == 2 && GetLastError() == NO_SUCH_DEVICE;
    if (was_free) return 0;
    fprintf(stderr, "Wine's mount manager refused with error %lu\n", GetLastError());
    return 1;
}
