// Read before the sources of musl's math and of QuickJS. It gives the functions names of our own, so that they stand beside those of the
// platform's C library. core/promql/portable_math.h declares them.
#pragma once
#include <math.h>

#define hidden

// Fused multiply-add rounds differently, and only some processors have it.
#undef __FP_FAST_FMA

#define acos netsplit_acos
#define acosh netsplit_acosh
#define asin netsplit_asin
#define asinh netsplit_asinh
#define atan netsplit_atan
#define atan2 netsplit_atan2
#define atanh netsplit_atanh
#define cbrt netsplit_cbrt
#define cos netsplit_cos
#define cosh netsplit_cosh
#define exp netsplit_exp
#define exp2 netsplit_exp2
#define expm1 netsplit_expm1
#define hypot netsplit_hypot
#define log netsplit_log
#define log10 netsplit_log10
#define log1p netsplit_log1p
#define log2 netsplit_log2
#define pow netsplit_pow
#define sin netsplit_sin
#define sinh netsplit_sinh
#define tan netsplit_tan
#define tanh netsplit_tanh
// NOLINTBEGIN(bugprone-reserved-identifier): these are the names that musl uses.
#define __cos netsplit_internal_cos
#define __exp_data netsplit_internal_exp_data
#define __expo2 netsplit_internal_expo2
#define __log2_data netsplit_internal_log2_data
#define __log_data netsplit_internal_log_data
#define __math_divzero netsplit_internal_math_divzero
#define __math_invalid netsplit_internal_math_invalid
#define __math_oflow netsplit_internal_math_oflow
#define __math_uflow netsplit_internal_math_uflow
#define __math_xflow netsplit_internal_math_xflow
#define __pow_log_data netsplit_internal_pow_log_data
#define __rem_pio2 netsplit_internal_rem_pio2
#define __rem_pio2_large netsplit_internal_rem_pio2_large
#define __sin netsplit_internal_sin
#define __tan netsplit_internal_tan

// Unused, but musl and glibc declare them differently.
#define __cosl netsplit_internal_cosl
#define __sinl netsplit_internal_sinl
#define __tanl netsplit_internal_tanl
// NOLINTEND(bugprone-reserved-identifier)

double acos(double), acosh(double), asin(double), asinh(double), atan(double), atanh(double), cbrt(double), cos(double),
    cosh(double), exp(double), expm1(double), log(double), log10(double), log1p(double), log2(double), sin(double),
    sinh(double), tan(double), tanh(double);
double atan2(double, double), hypot(double, double), pow(double, double);
