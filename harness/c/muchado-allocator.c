/*
 * A `malloc` that remembers nothing: the heap's bytes depend only on the blocks that are in use, so equal states tend to have
 * equal memory. It takes the first gap that fits, and zeroes what is freed. Define MUCHADO_OWN_ALLOCATOR to leave it out.
 */

#ifndef MUCHADO_OWN_ALLOCATOR

#include <errno.h>
#include <stdint.h>
#include <string.h>

#include "muchado.h"

#ifdef __cplusplus
extern "C" {
#endif

enum { PAGE = 65536, ALIGNMENT = 16 };

/* Stands before the bytes of a block. The blocks form a list in the order of their addresses. */
struct block {
  struct block *next;
  size_t size;
};

static struct block *first;
extern char __heap_base;

static int has_memory_up_to(uint64_t end) {
  uint64_t size = (uint64_t)__builtin_wasm_memory_size(0) * PAGE;
  return end <= size || __builtin_wasm_memory_grow(0, (end - size + PAGE - 1) / PAGE) != SIZE_MAX;
}

static void *allocate(size_t alignment, uint64_t size) {
  if (alignment < ALIGNMENT) alignment = ALIGNMENT;
  uint64_t gap = (uintptr_t)&__heap_base;
  for (struct block **link = &first; size <= SIZE_MAX; link = &(*link)->next) {
    uint64_t start = (gap + sizeof(struct block) + alignment - 1) / alignment * alignment;
    if (*link != NULL && start + size > (uintptr_t)*link) {
      gap = (uintptr_t)(*link + 1) + (*link)->size;
      continue;
    }
    if (!has_memory_up_to(start + size)) break;
    struct block *block = (struct block *)(uintptr_t)start - 1;
    block->next = *link;
    block->size = size;
    *link = block;
    return memset(block + 1, 0, size);
  }
  errno = ENOMEM;
  return NULL;
}

static struct block **link_to(void *bytes) {
  for (struct block **link = &first; *link != NULL; link = &(*link)->next)
    if (*link + 1 == bytes) return link;
  muchado_fail("a block that is freed twice, or was never allocated,");
}

void *malloc(size_t size) { return allocate(0, size); }
void *calloc(size_t count, size_t size) { return allocate(0, (uint64_t)count * size); }
void *aligned_alloc(size_t alignment, size_t size) { return allocate(alignment, size); }
size_t malloc_usable_size(void *bytes) { return bytes == NULL ? 0 : (*link_to(bytes))->size; }

int posix_memalign(void **bytes, size_t alignment, size_t size) {
  *bytes = allocate(alignment, size);
  return *bytes == NULL ? ENOMEM : 0;
}

void free(void *bytes) {
  if (bytes == NULL) return;
  struct block **link = link_to(bytes), *block = *link;
  *link = block->next;
  memset(block, 0, sizeof *block + block->size);
}

void *realloc(void *bytes, size_t size) {
  size_t old_size = malloc_usable_size(bytes);
  void *moved = allocate(0, size);
  if (moved == NULL || bytes == NULL) return moved;
  memcpy(moved, bytes, old_size < size ? old_size : size);
  free(bytes);
  return moved;
}

/* The names by which the C library allocates for itself. */
void *__libc_malloc(size_t size) { return malloc(size); }
void *__libc_calloc(size_t count, size_t size) { return calloc(count, size); }
void __libc_free(void *bytes) { free(bytes); }

#ifdef __cplusplus
}
#endif

#endif
