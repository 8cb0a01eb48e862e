#pragma once
#include "core/formats/csv/csv_table.h"

namespace netsplit {

/// Times of day begin anew at midnight. Where a table plainly runs across it, this puts dates before its times and says so. Where
/// it may, the table is not understood. Other tables stay as they are.
void settle_midnight(CsvTable& table);

}  // namespace netsplit
