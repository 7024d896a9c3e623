/* Adds to muchado.h: work that finishes later, and sends that can fail. */

#ifndef MUCHADO_LATER_H
#define MUCHADO_LATER_H

#include "muchado.h"

#ifdef __cplusplus
extern "C" {
#endif

/* A harness that uses muchado_later defines this handler. */
void MUCHADO_EXPORT(muchado_on_work)(muchado_value queue, muchado_value job);
/* A harness that uses muchado_try_send defines this one. */
void MUCHADO_EXPORT(muchado_on_send_failed)(int peer, muchado_value message);

MUCHADO_IMPORT(later) void muchado_host_later(muchado_value queue, muchado_value job, muchado_value text);

/* Effects. Traces show `text`, which may be MUCHADO_NULL unless the job or the message is bytes. */

/* The node gets the job back as a later step, in order within the queue. A crash loses it. */
static inline void muchado_later(const char *queue, muchado_value job, muchado_value text) {
  muchado_host_later(muchado_text("%s", queue), job, text);
}

/* Sends. The latest such message to each node may be reported as failed, even if it arrives. */
MUCHADO_IMPORT(try_send) void muchado_try_send(int to, muchado_value message, muchado_value text);

#ifdef __cplusplus
}
#endif

#endif
