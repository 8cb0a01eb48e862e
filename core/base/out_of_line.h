#pragma once

// A compiler writes the copies, moves and destructor of a type again in each source that uses them, with those of all its
// members. For a large type that many sources use, that is much of their time. Such a type declares them in its header, and its own
// source defines them. It is no aggregate then, so hash_into cannot go through its fields.

#define NETSPLIT_DECLARE_COPIES(Type) \
  Type(const Type&);                  \
  Type(Type&&) noexcept;              \
  Type& operator=(const Type&);       \
  Type& operator=(Type&&) noexcept;   \
  ~Type()

#define NETSPLIT_DEFINE_COPIES(Type)                \
  Type::Type(const Type&) = default;                \
  Type::Type(Type&&) noexcept = default;            \
  Type& Type::operator=(const Type&) = default;     \
  Type& Type::operator=(Type&&) noexcept = default; \
  Type::~Type() = default
