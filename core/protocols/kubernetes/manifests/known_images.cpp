#include "core/protocols/kubernetes/manifests/known_images.h"

#include "core/protocols/assumptions.h"
#include "core/protocols/kubernetes/manifests/manifest_field.h"
#include "core/text/json_edit.h"
#include "core/text/refusal.h"

namespace netsplit::kubernetes {
namespace {

using ImageKind = KnownImage::Kind;

/// A source is a repository on GitHub and a path in it.
constexpr KnownImage kKnownImages[] = {
    {"busybox alpine bash ubuntu debian centos fedora rockylinux amazonlinux", ImageKind::shell, 0,
     "docker-library/docs: the folder of each", true},
    {"python node golang ruby openjdk", ImageKind::shell, 0, "docker-library/docs: the folder of each", true},
    {"nginx", ImageKind::server, 80, "docker-library/docs: nginx", true},
    {"httpd", ImageKind::server, 80, "docker-library/docs: httpd", true},
    {"memcached", ImageKind::cache, 11211, "docker-library/docs: memcached", true},
    {"redis", ImageKind::store, 6379, "docker-library/docs: redis", true},
    {"valkey", ImageKind::store, 6379, "valkey-io/valkey-container: Dockerfile.template"},
    {"mongo mongodb", ImageKind::store, 27017, "docker-library/docs: mongo", true},
    {"postgres postgresql", ImageKind::store, 5432, "docker-library/docs: postgres", true,
     "POSTGRES_PASSWORD POSTGRES_HOST_AUTH_METHOD"},
    {"mysql", ImageKind::store, 3306, "docker-library/docs: mysql", true,
     "MYSQL_ROOT_PASSWORD MYSQL_ALLOW_EMPTY MYSQL_RANDOM_ROOT"},
    {"mariadb", ImageKind::store, 3306, "docker-library/docs: mariadb", true,
     "MYSQL_ROOT_PASSWORD MYSQL_ALLOW_EMPTY MYSQL_RANDOM_ROOT MARIADB_ROOT_PASSWORD MARIADB_ALLOW_EMPTY "
     "MARIADB_RANDOM_ROOT"},
    {"mssql/server", ImageKind::store, 1433, "microsoft/mssql-docker: README.md"},
    {"database/free database/express database/enterprise", ImageKind::store, 1521,
     "oracle/docker-images: OracleDatabase/SingleInstance"},
    {"cockroach", ImageKind::store, 26257, "cockroachdb/cockroach: build/deploy/Dockerfile"},
    {"cassandra", ImageKind::store, 9042, "docker-library/docs: cassandra"},
    {"couchdb", ImageKind::store, 5984, "docker-library/docs: couchdb"},
    {"neo4j", ImageKind::store, 7687, "docker-library/docs: neo4j"},
    {"elasticsearch", ImageKind::store, 9200, "docker-library/docs: elasticsearch"},
    {"minio", ImageKind::store, 0, "minio/minio: Dockerfile.release"},
    {"etcd", ImageKind::store, 2379, "etcd-io/etcd: README.md"},
    {"zookeeper", ImageKind::store, 2181, "docker-library/docs: zookeeper"},
    {"kafka", ImageKind::store, 9092, "apache/kafka: docker/jvm/Dockerfile"},
    {"rabbitmq", ImageKind::store, 5672, "docker-library/docs: rabbitmq"},
    {"nats", ImageKind::store, 4222, "docker-library/docs: nats"},
};

bool path_ends_in(std::string_view path, std::string_view end) {
  return path == end || (path.ends_with(end) && path[path.size() - end.size() - 1] == '/');
}

/// As for Docker, the first part of a path is a registry if it has a dot or a port, or is localhost.
std::string_view without_registry(std::string_view repository) {
  const std::size_t slash = repository.find('/');
  const std::string_view first = repository.substr(0, slash);
  const bool is_registry = first == "localhost" || first.find_first_of(".:") != std::string_view::npos;
  return slash != std::string_view::npos && is_registry ? repository.substr(slash + 1) : repository;
}

}  // namespace

std::span<const KnownImage> known_images() { return kKnownImages; }

const KnownImage* known_image(std::string_view image) {
  const std::string_view repository = repository_of(image);
  for (const KnownImage& known : kKnownImages)
    for (const std::string_view name : words_in(known.names))
      if (path_ends_in(repository, name)) return &known;
  return nullptr;
}

const KnownImage* official_image(std::string_view image) {
  const std::string_view path = without_registry(repository_of(image));
  const std::size_t slash = path.rfind('/');
  // A mirror may put its own folders before Docker's "library".
  if (slash != std::string_view::npos && !path_ends_in(path.substr(0, slash), "library")) return nullptr;
  const KnownImage* known = known_image(image);
  return known && known->has_official_defaults ? known : nullptr;
}

bool is_store(const Images& images, std::string_view image) {
  const Image& stated = image_named(images, image);
  if (stated.keeps_data != Image::KeepsData::as_its_program) return stated.keeps_data == Image::KeepsData::yes;
  const KnownImage* known = known_image(stated.program.empty() ? image : stated.program);
  return known && known->kind == ImageKind::store;
}

std::string check_program(std::string_view value) {
  std::vector<std::string_view> names{"other"};
  for (const KnownImage& known : kKnownImages)
    for (const std::string_view name : words_in(known.names)) names.push_back(name);
  return check_choice(value, names);
}

std::string check_memory(std::string_view value) {
  const std::int64_t mebibytes = parse_memory(value).value_or(0) / kMebibyte;
  return mebibytes >= 1 && mebibytes <= 1 << 20 ? "" : "an amount from 1Mi to 1Ti, such as 512Mi";
}

void set_image_field(std::string& images, std::string_view name, std::string_view field, std::string_view json) {
  std::string place = "/-";
  std::string entry = R"({"name": "*"})";
  for (std::size_t i = 0, count = json_size(images, ""); i < count && place == "/-"; ++i) {
    const std::string_view each = json_at(images, path_to({}, i));
    if (json_at(each, "/name") == quoted_json(name)) place = path_to({}, i);
    if (place != "/-" || json_at(each, "/name") == "\"*\"") entry = each;
  }
  entry = with_json(with_json(entry, "/name", quoted_json(name)), path_to({}, field), json);
  images = json_size(images, "") == 0 ? '[' + entry + ']' : with_json(images, place, entry);
}

std::string_view repository_of(std::string_view image) {
  image = image.substr(0, image.find('@'));
  const std::size_t tag = image.find_last_of(":/");
  return tag != std::string_view::npos && image[tag] == ':' ? image.substr(0, tag) : image;
}

}  // namespace netsplit::kubernetes
