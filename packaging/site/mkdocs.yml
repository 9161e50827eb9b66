# SPDX-License-Identifier: Apache-2.0
# The manual as a website; tools/site builds it. The navigation comes from docs/README.md.
site_name: muster
docs_dir: ../../docs
site_dir: ../../build/site
strict: true
use_directory_urls: false
# Our own theme needs no script but the search. In Debian 12, the menu of `readthedocs` is broken.
theme: {name: null, custom_dir: theme, include_search_page: true}
hooks: [site_hooks.py]
plugins:
  - search: {separator: '[^\w]+'}
