/* The log of events: what changed in the state of a server, as lines of JSON on standard output. */

#ifndef EVENTS_H
#define EVENTS_H

#include "../multi-paxos.h"

/* The server begins, with what it had stored. */
void tell_start(const struct node *self);

/* What the server did since the last event. To be called whenever others may learn of it. */
void tell_events(const struct node *self);

/* Everything before is done. */
void tell_sync(const struct node *self);

#endif
