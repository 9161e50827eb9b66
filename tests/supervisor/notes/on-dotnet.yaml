# Install: micromamba create -p ENV -c conda-forge dotnet-sdk dotnet-aspnetcore
# Build: dotnet build Notes.csproj -o out
version: 2
include: notes.inc.yaml
cluster: {groups: {app: {run: [dotnet, out/Notes.dll]}}}
