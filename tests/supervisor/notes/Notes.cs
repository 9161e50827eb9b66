// SPDX-License-Identifier: Apache-2.0
// A request for /ID stores that id, and one for / lists all.
var file = new FileStream("ids", FileMode.Append, FileAccess.Write, FileShare.ReadWrite);
var syncs = Environment.GetEnvironmentVariable("SYNC") != "no";
var builder = WebApplication.CreateSlimBuilder();
builder.Logging.SetMinimumLevel(LogLevel.Warning);
var app = builder.Build();

app.MapGet("/", () => File.ReadAllText("ids"));
app.MapGet("/{id}", async (string id) =>
{
    await Task.Delay(Random.Shared.Next(20));
    lock (file)
    {
        file.Write(System.Text.Encoding.UTF8.GetBytes(id + "\n"));
        file.Flush(flushToDisk: syncs);
    }
    Console.WriteLine($"{id} {Guid.NewGuid()} {DateTime.UtcNow.Ticks}");
});
app.Run("http://0.0.0.0:8000");
