/* SPDX-License-Identifier: Apache-2.0 */
LINUX_2.6.39 { global: __kernel_*; local: *; };
