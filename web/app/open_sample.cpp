// Opens the samples of the gallery's first screen, the way a user's own files are opened.
#include "core/protocols/importer.h"
#include "core/scenario/listing.h"
#include "core/search/drill/systems.h"
#include "web/app/app.h"
#include "web/base/words.h"
#include "web/model/aws/cloud_files.h"
#include "web/model/gallery/samples.h"
#include "web/views/aws/aws_view.h"
#include "web/views/dashboard/dashboard_view.h"

namespace netsplit {

void App::open_sample(std::string_view kind) {
  for (const SampleFile& sample : sample_kinds()) {
    if (sample.kind != kind) continue;
    tutor_.end_first_steps();
    if (!sample.text) {
      // Over a run with a cloud of its own, the question would be about that cloud.
      if (run_.scenario().name != default_scenario()) open_chosen(std::string(default_scenario()));
      if (!open_aws_files(aws_view::sample_files(), {})) return;
      workbench_.tell_view(kAwsView, "may/alice s3:DeleteBucket arn:aws:s3:::logs");
      return;
    }
    const std::string text = sample.text();
    const Importer* importer = importer_for(text);
    if (!(importer ? open_imported(*importer, text, sample.name, false) : open_anything(text, sample.name))) return;
    // Such a sample is written for its importer's own scenario, whose end has the answer.
    if (importer) run_.seek(run_.scenario().until);
    if (importer && drill::is_for_monitoring(importer)) workbench_.tell_view(kDashboardView, "run");
    if (*sample.answer != '\0')
      notifier_.tell({.tone = Tone::active, .title = tr(sample.shows), .text = tr(sample.answer)});
  }
}

}  // namespace netsplit
