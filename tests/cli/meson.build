# The command line as a user meets it: ours, and one with a process that makes trouble.
pytest_programs += executable('trouble', 'trouble.c', dependencies: muster_dep)
