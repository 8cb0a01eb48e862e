#pragma once
#include <cstddef>
#include <type_traits>
#include <utility>

// Visits the fields of a plain struct. Boost.PFR does the same, but it counts fields by a search that begins at the struct's size
// in bits, and that takes a quarter of the time in which a compiler reads a family.
namespace netsplit {
namespace detail {

inline constexpr std::size_t kMostFields = 80;

/// Converts to a field of any type. Only named in expressions that are not evaluated.
template <std::size_t>
struct AnyField {
  template <class T>
  operator T&() const;
};

template <class T, std::size_t... I>
constexpr auto initialises(std::index_sequence<I...>, int) -> decltype(T{AnyField<I>{}...}, std::true_type{});
template <class T, class Indexes>
constexpr std::false_type initialises(Indexes, long);

/// The largest number of initialisers that T takes. Too few are refused, too, when a field has no default.
template <class T, std::size_t N = 1, bool kTookFewer = false>
constexpr std::size_t count_fields() {
  static_assert(N <= kMostFields + 1, "too many fields: group some in a struct of their own");
  constexpr bool takes = decltype(initialises<T>(std::make_index_sequence<N>{}, 0))::value;
  if constexpr (kTookFewer && !takes)
    return N - 1;
  else
    return count_fields<T, N + 1, takes>();
}

template <std::size_t N>
struct Unpack;

// clang-format off
#define NETSPLIT_UNPACK(n, ...)                       \
  template <>                                         \
  struct Unpack<n> {                                  \
    template <class T, class F>                       \
    static auto apply(T& value, const F& function) {  \
      auto& [__VA_ARGS__] = value;                    \
      return function(__VA_ARGS__);                   \
    }                                                 \
  };
#define NETSPLIT_EIGHT(p) p##1, p##2, p##3, p##4, p##5, p##6, p##7, p##8,
// For n + 1 to n + 8 fields; the last argument names the first n.
#define NETSPLIT_UNPACK_EIGHT(n, p, ...)                                        \
  NETSPLIT_UNPACK(n + 1, __VA_ARGS__ p##1)                                      \
  NETSPLIT_UNPACK(n + 2, __VA_ARGS__ p##1, p##2)                                \
  NETSPLIT_UNPACK(n + 3, __VA_ARGS__ p##1, p##2, p##3)                          \
  NETSPLIT_UNPACK(n + 4, __VA_ARGS__ p##1, p##2, p##3, p##4)                    \
  NETSPLIT_UNPACK(n + 5, __VA_ARGS__ p##1, p##2, p##3, p##4, p##5)              \
  NETSPLIT_UNPACK(n + 6, __VA_ARGS__ p##1, p##2, p##3, p##4, p##5, p##6)        \
  NETSPLIT_UNPACK(n + 7, __VA_ARGS__ p##1, p##2, p##3, p##4, p##5, p##6, p##7)  \
  NETSPLIT_UNPACK(n + 8, __VA_ARGS__ p##1, p##2, p##3, p##4, p##5, p##6, p##7, p##8)
#define NETSPLIT_UNPACK_SIXTEEN(n, p, ...)     \
  NETSPLIT_UNPACK_EIGHT(n, p##a, __VA_ARGS__)  \
  NETSPLIT_UNPACK_EIGHT(n + 8, p##b, __VA_ARGS__ NETSPLIT_EIGHT(p##a))
#define NETSPLIT_SIXTEEN(p) NETSPLIT_EIGHT(p##a) NETSPLIT_EIGHT(p##b)
NETSPLIT_UNPACK_SIXTEEN(0, a, )
NETSPLIT_UNPACK_SIXTEEN(16, b, NETSPLIT_SIXTEEN(a))
NETSPLIT_UNPACK_SIXTEEN(32, c, NETSPLIT_SIXTEEN(a) NETSPLIT_SIXTEEN(b))
NETSPLIT_UNPACK_SIXTEEN(48, d, NETSPLIT_SIXTEEN(a) NETSPLIT_SIXTEEN(b) NETSPLIT_SIXTEEN(c))
NETSPLIT_UNPACK_SIXTEEN(64, e, NETSPLIT_SIXTEEN(a) NETSPLIT_SIXTEEN(b) NETSPLIT_SIXTEEN(c) NETSPLIT_SIXTEEN(d))
#undef NETSPLIT_SIXTEEN
#undef NETSPLIT_UNPACK_SIXTEEN
#undef NETSPLIT_UNPACK_EIGHT
#undef NETSPLIT_EIGHT
#undef NETSPLIT_UNPACK
// clang-format on

}  // namespace detail

/// REQUIRES: T is an aggregate without base classes or C arrays, and has a field.
template <class T>
inline constexpr std::size_t kFieldCount = detail::count_fields<T>();

/// Calls `function` with all fields of the struct, in the order of their declaration, and returns its result. A wrong count
/// cannot go unnoticed: the structured binding would not compile.
template <class T, class F>
auto with_fields(T& value, const F& function) {
  return detail::Unpack<kFieldCount<std::remove_const_t<T>>>::apply(value, function);
}

/// Calls `visit` with each field in turn.
template <class T, class Visit>
void for_each_field(T& value, const Visit& visit) {
  with_fields(value, [&](auto&... field) { (visit(field), ...); });
}

}  // namespace netsplit
