/* SPDX-License-Identifier: Apache-2.0 */
LINUX_2.6 { global: __vdso_*; local: *; };
