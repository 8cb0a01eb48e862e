#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "core/base/some_options.h"
#include "scenarios_embedded.h"
#include "tests/web/app/hands.h"
#include "web/base/built_in.h"
#include "web/base/widgets/text_fields.h"
#include "web/model/nodes/requests.h"
#include "web/views/scene/form.h"

namespace netsplit::forms_test {
namespace {

bool takes_nodes(const FormField& field) {
  return field.kind == FormField::Kind::node || field.kind == FormField::Kind::nodes;
}

/// The ids of the fields of the request's form that take text.
std::vector<std::string> text_fields_of(const MenuRequest& request) {
  std::vector<std::string> ids;
  for (const FormField& field : request.fields({}))
    if (!takes_nodes(field) && field.kind != FormField::Kind::flag && field.kind != FormField::Kind::choice)
      ids.push_back("form/" + field.name);
  return ids;
}

struct PlatformFields {
  PlatformFields() { use_platform_fields(true); }
  ~PlatformFields() { use_platform_fields(false); }
  PlatformFields(const PlatformFields&) = delete;
  PlatformFields& operator=(const PlatformFields&) = delete;
};

struct Example {
  Scenario scenario;
  NodeId node = kNobody;
};

bool names_role(const EmbeddedScenario& embedded, std::string_view role) {
  return embedded.text.find("\"role\": \"" + std::string(role) + '"') != std::string_view::npos;
}

/// The first built-in scenario that starts with a node of this role.
Example example_of(std::string_view role) {
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    if (!names_role(embedded, role)) continue;
    Scenario scenario = std::get<Scenario>(load_builtin(embedded.name));
    for (std::size_t i = 0; i < scenario.spec.hosts.size(); ++i)
      if (scenario.spec.hosts[i].role_name == role && !scenario.spec.hosts[i].absent)
        return {std::move(scenario), node_id(i)};
  }
  FAIL("no built-in scenario has a " << role);
  return {};
}

/// Calls `check(role, requests)` for each role with requests that name nodes.
template <class Check>
void for_requests_that_name_nodes(const Check& check) {
  for (const RoleEntry& role : catalog()) {
    std::vector<MenuRequest> requests = menu_requests(role.name);
    std::erase_if(requests, [](const MenuRequest& request) {
      const std::vector<FormField> fields = request.fields({});
      return std::none_of(fields.begin(), fields.end(), takes_nodes);
    });
    if (!requests.empty()) check(role, requests);
  }
}

void open_menu(Desk& desk, const std::string& node) {
  desk.app->ask("select." + node);
  desk.rest();
  desk.press(ImGuiKey_Enter);
}

/// Collects the nodes that a request names.
class NamedNodes final : public SomeOptions {
 public:
  void node(std::string_view, NodeId& value, std::string_view) override {
    if (value != kNobody) all.push_back(value);
  }
  void nodes(std::string_view, std::vector<NodeId>& value, std::string_view) override {
    all.insert(all.end(), value.begin(), value.end());
  }
  std::vector<NodeId> all;
};

/// Returns how many nodes the requests in the script name.
std::size_t check_script_is_offered(const Scenario& scenario) {
  std::size_t count = 0;
  const Timeline timeline(scenario.spec, {scenario.limits(scenario.until)});
  for (const ScriptedCommand& scripted : scenario.spec.script) {
    const auto* tell = std::get_if<command::Tell>(&scripted.command);
    if (!tell || is_stand_in(tell->node)) continue;
    for (const MenuRequest& request : menu_requests(timeline.world().host(tell->node).role_name)) {
      const auto draft = request.entry->draft();
      if (!draft->assume(tell->request)) continue;
      NamedNodes named;
      draft->options(named);
      const std::vector<NodeId> offered = request.accepted_nodes(timeline.world());
      for (const NodeId node : named.all) {
        INFO(scenario.name << ": " << request.entry->name << " names " << timeline.world().host(node).name);
        CHECK(std::find(offered.begin(), offered.end(), node) != offered.end());
        ++count;
      }
    }
  }
  return count;
}

/// A reader of the lesson "from one server to many", who uses only the palette, menus and forms to change the system.
struct ShopOwner : Desk {
  ShopOwner() {
    REQUIRE(app->open_named("services/one_to_many"));
    rest();
  }
  void seek(std::int64_t second) {
    app->ask("seek." + std::to_string(second * 1'000'000'000));
    arrive();
  }
  /// Opens the step, and goes to the moment at which playing it would stop.
  void begin_step(int step, std::int64_t second) {
    app->learn("go." + std::to_string(step - 1), {});
    arrive();
    seek(second);
    REQUIRE(has_widget("lesson.goal"));
  }
  /// An absent node is not on the stage, so the palette creates it. These are the palette's actions, without the typing.
  void create(std::initializer_list<const char*> names) {
    for (const std::string name : names) {
      app->ask("create." + name);
      rest();
      REQUIRE(standing(name) != "absent");
    }
  }
  void set_record(std::string_view name, const std::string& holder) {
    open_menu(*this, "names");
    click("stage/menu/set_record");
    type(name);
    click("form/nodes/" + holder);
    click("form/send");
    REQUIRE_FALSE(has_widget("form/send"));
  }
  void reach_goal_by(std::int64_t second) {
    seek(second);
    for (int i = 0; i < 200 && !has_widget("lesson.reached"); ++i) frame();
    INFO("by second " << second << ": " << page.lesson);
    REQUIRE(has_widget("lesson.reached"));
  }
};

}  // namespace

TEST_CASE("a request offers every node of the role that it names, or else all nodes", "[forms]") {
  std::size_t checked = 0;
  for_requests_that_name_nodes([&](const RoleEntry& role, const std::vector<MenuRequest>& requests) {
    const Example example = example_of(role.name);
    const std::vector<HostSpec>& hosts = example.scenario.spec.hosts;
    Desk desk;
    REQUIRE(desk.app->open_named(example.scenario.name));
    desk.rest();
    for (const MenuRequest& request : requests) {
      const std::string name(request.entry->name);
      const std::string_view node_role = request.entry->node_role;
      INFO(role.name << ": " << name << ", in " << example.scenario.name);
      CHECK((node_role.empty() || find_role(node_role)));
      open_menu(desk, hosts[index_of(example.node)].name);
      desk.click("stage/menu/" + name);
      for (const FormField& field : request.fields({})) {
        if (!takes_nodes(field)) continue;
        const bool in_menu = request.shape == MenuRequest::Shape::node;
        const std::string prefix = in_menu ? "stage/menu/" + name + '/' : "form/" + field.name + '/';
        const auto offered = desk.widgets(prefix);
        CHECK_FALSE(offered.empty());
        for (const HostSpec& host : hosts) {
          INFO(host.name);
          CHECK(offered.contains(prefix + host.name) == (node_role.empty() || host.role_name == node_role));
        }
      }
      for (int open = 0; open < 2; ++open) desk.press(ImGuiKey_Escape);
      ++checked;
    }
  });
  CHECK(checked >= 18);
}

TEST_CASE("in the page, every form lays an input over each text field, and the first has the keyboard", "[forms]") {
  std::size_t checked = 0;
  for (const RoleEntry& role : catalog()) {
    std::vector<MenuRequest> requests = menu_requests(role.name);
    std::erase_if(requests, [](const MenuRequest& request) { return text_fields_of(request).empty(); });
    const auto has_role = [&](const EmbeddedScenario& embedded) { return names_role(embedded, role.name); };
    const auto all = embedded_scenarios();
    if (requests.empty() || std::none_of(all.begin(), all.end(), has_role)) continue;
    const Example example = example_of(role.name);
    const PlatformFields as_in_the_page;
    Desk desk({}, nullptr, {1280, 1600});
    REQUIRE(desk.app->open_named(example.scenario.name));
    desk.show_picture("network");
    for (const MenuRequest& request : requests) {
      INFO(role.name << ": " << request.entry->name);
      open_menu(desk, example.scenario.spec.hosts[index_of(example.node)].name);
      desk.click("stage/menu/" + std::string(request.entry->name));
      desk.rest();
      const std::vector<std::string> ids = text_fields_of(request);
      type_into_field(ids.front(), "7");
      take_placed_fields();
      desk.frame();
      std::vector<PlacedField> placed = take_placed_fields();
      std::erase_if(placed, [](const PlacedField& field) { return field.kind != FieldKind::form; });
      REQUIRE(placed.size() == ids.size());
      CHECK(placed.front().text == "7");
      for (const PlacedField& field : placed) CHECK(field.focused == (field.id == ids.front()));
      desk.press(ImGuiKey_Escape);
      CHECK_FALSE(desk.has_widget("form/send"));
      ++checked;
    }
  }
  CHECK(checked >= 20);
}

TEST_CASE("a form's button names its request", "[forms]") {
  const Example example = example_of("dns.server");
  const Timeline timeline(example.scenario.spec, {});
  CHECK(request_form(timeline.world(), example.node, menu_requests("dns.server").front()).verb == "Set record");
}

TEST_CASE("every node that a scenario's script or a goal's action names in a request is offered", "[forms]") {
  std::size_t named = 0;
  for (const EmbeddedScenario& embedded : embedded_scenarios())
    if (embedded.text.find(R"("tell")") != std::string_view::npos)
      named += check_script_is_offered(std::get<Scenario>(load_builtin(embedded.name)));
  CHECK(named > 0);

  named = 0;
  for (const EmbeddedScenario& embedded : embedded_scenarios()) {
    if (embedded.text.find(R"("tell")") == std::string_view::npos) continue;
    Scenario scenario = std::get<Scenario>(load_builtin(embedded.name));
    if (!scenario.lesson) continue;
    scenario.spec.script.clear();
    for (const LessonStep& step : scenario.lesson->steps) {
      if (!step.goal) continue;
      for (const GoalAction& action : step.goal->actions)
        for (const Command& command : action.commands) scenario.spec.script.push_back({.command = command});
    }
    named += check_script_is_offered(scenario);
  }
  CHECK(named > 0);
}

TEST_CASE("a run goes on whichever of the offered nodes a request names", "[forms]") {
  for_requests_that_name_nodes([&](const RoleEntry& role, const std::vector<MenuRequest>& requests) {
    const Example example = example_of(role.name);
    for (const MenuRequest& request : requests) {
      INFO(role.name << ": " << request.entry->name << ", in " << example.scenario.name);
      Timeline timeline(example.scenario.spec, {example.scenario.limits(example.scenario.until)});
      timeline.seek(ms(500));
      for (const NodeId node : request.accepted_nodes(timeline.world())) {
        timeline.act(command::Tell{example.node, request.build(node)});
        timeline.seek(timeline.world().now() + ms(20));
      }
      CHECK_FALSE(timeline.stopped_because());
    }
  });
}

TEST_CASE("the first lesson of the course can be finished with what menus and forms offer", "[forms]") {
  ShopOwner owner;
  owner.app->learn("go.0", {});
  owner.arrive();
  owner.begin_step(2, 55);
  owner.press({ImGuiMod_Ctrl, ImGuiKey_K});
  owner.type("create lb");
  owner.press(ImGuiKey_Enter);
  REQUIRE(owner.standing("lb") != "absent");
  owner.set_record("shop", "lb");
  owner.reach_goal_by(75);
  owner.begin_step(3, 85);
  owner.create({"web2", "web3"});
  owner.reach_goal_by(100);
  owner.begin_step(4, 112);
  owner.create({"cache"});
  owner.set_record("data", "cache");
  owner.reach_goal_by(140);
  owner.begin_step(5, 172);
  owner.create({"edge"});
  owner.set_record("shop-asia", "edge");
  owner.reach_goal_by(220);
  owner.begin_step(6, 226);
  owner.create({"orders", "intake", "clerk1", "clerk2"});
  owner.set_record("orders", "intake");
  owner.reach_goal_by(248);
  owner.begin_step(7, 284);
  owner.create({"lb2", "web4", "web5", "web6", "cache2"});
  REQUIRE(owner.standing("lb") == "down");
  open_menu(owner, "lb");
  owner.click("stage/menu/address");
  owner.click("stage/menu/address/lb2");
  owner.set_record("data", "cache2");
  owner.reach_goal_by(305);
  owner.begin_step(8, 346);
  owner.create({"db2", "web7", "web8", "lb3"});
  owner.set_record("shop-asia", "lb3");
  owner.reach_goal_by(370);
}

}  // namespace netsplit::forms_test
