#pragma once
#include "core/protocols/parts/deadlines.h"

namespace netsplit {

using Agenda = DeadlineQueue;

}  // namespace netsplit
