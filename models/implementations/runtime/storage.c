#include "storage.h"

#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/uio.h>
#include <unistd.h>

struct record {
  uint32_t offset;
  uint32_t size;
  uint64_t digest; /* of the bytes that follow, and of the two numbers */
};

static int file;

static void fail(const char *what) {
  perror(what);
  exit(74);
}

/* FNV-1a: a torn write is found, not an enemy. */
static uint64_t digest_of(const struct record *record, const unsigned char *bytes) {
  uint64_t digest = 14695981039346656037u ^ record->offset ^ (uint64_t)record->size << 32;
  for (uint32_t i = 0; i < record->size; i++) digest = (digest ^ bytes[i]) * 1099511628211u;
  return digest;
}

void open_storage(const char *path, void *image, size_t size) {
  file = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  unsigned char *bytes = malloc(size);
  if (file < 0 || bytes == NULL) fail(path);
  off_t end = 0;
  for (struct record record; read(file, &record, sizeof record) == sizeof record;) {
    if (record.offset > size || record.size > size - record.offset) break;
    if (read(file, bytes, record.size) != (ssize_t)record.size || digest_of(&record, bytes) != record.digest) break;
    for (uint32_t i = 0; i < record.size; i++) ((unsigned char *)image)[record.offset + i] = bytes[i];
    end = lseek(file, 0, SEEK_CUR);
  }
  free(bytes);
  if (ftruncate(file, end) != 0 || lseek(file, end, SEEK_SET) != end || fsync(file) != 0) fail(path);
}

void store_bytes(size_t offset, const void *bytes, size_t size) {
  struct record record = {.offset = (uint32_t)offset, .size = (uint32_t)size};
  record.digest = digest_of(&record, bytes);
  struct iovec parts[] = {{&record, sizeof record}, {(void *)bytes, size}};
  /* A server that cannot store must not go on. */
  if (writev(file, parts, 2) != (ssize_t)(sizeof record + size) || fdatasync(file) != 0) fail("storage");
}
