# The store loads its data set and answers LOADING to everything. Nobody can read either, and nobody
# takes the silence for an empty store.
include: ../answers.inc.yaml
name: answer-loading
description: R10, LOADING is no answer, neither for the leader nor for candidates
env: {ERROR: LOADING}
