// What holds for every importer, and how a file finds its own.
#include "core/protocols/importer.h"

#include <catch2/catch_test_macros.hpp>
#include <string>
#include <vector>

#include "core/link/source.h"
#include "core/text/json_edit.h"

namespace netsplit::importer_test {
namespace {

std::string built_in_text(std::string_view name) { return std::get<Scenario>(load_builtin(name)).text; }

}  // namespace

TEST_CASE("every importer has its own name and a scenario that accepts its files", "[importer][full]") {
  REQUIRE_FALSE(importers().empty());
  const std::string other = built_in_text("raft/steady_state");
  for (const Importer* importer : importers()) {
    INFO(importer->name);
    CHECK(find_importer(importer->name) == importer);
    const std::string own = built_in_text(importer->scenario);
    CHECK(importer->accepts(own));
    CHECK(importer_for(own) == nullptr);
    if (!importer->accepts(other))
      CHECK(std::get<InputError>(import_file(*importer, other, "x")).message.ends_with(importer->scenario));
    CHECK(std::get<InputError>(import_file(*importer, own, "")).path == "line 1");
    CHECK(importer->ignored(other, {}).lines.empty());
  }
}

TEST_CASE("a file that two importers recognise goes to the surer one", "[importer][full]") {
  const std::string config_map = "apiVersion: v1\nkind: ConfigMap\ndata:\n  a: |\n    acks=all\n";
  CHECK(find_importer("properties")->recognise(config_map) == Importer::Match::likely);
  CHECK(importer_for(config_map) == find_importer("manifests"));
}

TEST_CASE("several files are imported in order, and an error names its file", "[importer][full]") {
  const Importer& importer = *find_importer("properties");
  const std::string scenario = built_in_text(importer.scenario);
  REQUIRE_FALSE(json_at(scenario, "/expect/broken").empty());
  std::vector<UserFile> files{{"a", "acks=0"}, {"b", "acks=all"}};
  const auto imported = std::get<Imported>(import_files(importer, scenario, files));
  CHECK(json_at(imported.scenario, imported.changes.front().path) == "\"all\"");
  CHECK(imported.taken.size() == 2);
  CHECK(json_at(imported.scenario, "/expect/broken").empty());
  CHECK(imported.assumed.size() == 6);
  CHECK(imported.assumed[2].place == FileLocation{"b", 1});
  CHECK(imported.notes.size() == 1);

  files.insert(files.begin() + 1, {"c", "\nacks=two"});
  const auto failed = std::get<ImportError>(import_files(importer, scenario, files));
  CHECK(failed.file == 1);
  CHECK(failed.error.path == "line 2");
}

TEST_CASE("a file opens in its importer's scenario", "[importer][full]") {
  const auto source = std::get<Source>(open_text("acks=all\nclient.id=mine", "mine", {}));
  const IgnoredInput ignored = find_importer("properties")->ignored(source.scenario.text, source.scenario.spec.roles);
  CHECK(ignored.lines == std::vector<std::string>{"shop: not modelled: client.id"});
  CHECK(ignored.not_modelled == 1);
  CHECK(ignored.warnings.empty());
}

TEST_CASE("a file whose kind is only guessed does not run unless it is understood", "[importer][full]") {
  for (const char* text : {"KAFKA_MIN_INSYNC_REPLICAS=1\n", "client.id=mine"})
    CHECK(std::get<InputError>(open_text(text, "mine", {})).message.ends_with("with --properties FILE"));
  CHECK(std::get<InputError>(open_text("mine:\n  client:\n    acks: 0\n", "mine", {}))
            .message.starts_with("found nested YAML"));
}

}  // namespace netsplit::importer_test
