/* What a server stores: records in a file, each synced before the next thing happens. */

#ifndef STORAGE_H
#define STORAGE_H

#include <stddef.h>

/* Writes what the file says over an image of `size` bytes, and drops a record at its end that was not written whole. */
void open_storage(const char *path, void *image, size_t size);

/* Stores `size` bytes at `offset` of the image. They are safe when it returns. */
void store_bytes(size_t offset, const void *bytes, size_t size);

#endif
