/* Adds to muchado.h: writes that fail, and writes that a crash can lose. */

#ifndef MUCHADO_FAULTS_H
#define MUCHADO_FAULTS_H

#include "muchado.h"

#ifdef __cplusplus
extern "C" {
#endif

MUCHADO_IMPORT(fails) int muchado_host_fails(muchado_value name);
MUCHADO_IMPORT(store_unsynced) void muchado_host_store_unsynced(muchado_value key, muchado_value value);

/* Whether the write of this name must return an error. Only the fault `fail` makes it true. */
static inline int muchado_fails(const char *name) { return muchado_host_fails(muchado_text("%s", name)); }

/* Writes like muchado_store, without a sync. A crash loses any number of the latest such writes. */
static inline void muchado_store_unsynced(const char *key, muchado_value value) {
  muchado_host_store_unsynced(muchado_text("%s", key), value);
}

/* Makes all writes so far durable, as muchado_store does. */
MUCHADO_IMPORT(sync) void muchado_sync(void);

#ifdef __cplusplus
}
#endif

#endif
