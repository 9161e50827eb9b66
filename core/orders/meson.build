# SPDX-License-Identifier: Apache-2.0
# What operators have commanded: the state that all members share, its text and its file.
core_sources += files('orders_file.c', 'orders_text.c', 'standing_orders.c')
