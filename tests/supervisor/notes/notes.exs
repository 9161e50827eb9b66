# SPDX-License-Identifier: Apache-2.0
# A request for /ID stores that id, and one for / lists all.
defmodule Notes do
  def serve(peer, file) do
    with {:ok, request} <- :gen_tcp.recv(peer, 0, 2000),
         [_method, "/" <> id | _] <- String.split(request, " ") do
      body = answer(id, file)
      head = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: #{byte_size(body)}\r\n\r\n"
      :gen_tcp.send(peer, head <> body)
    end

    :gen_tcp.close(peer)
  end

  defp answer("", _file), do: File.read!("ids")

  defp answer(id, file) do
    Process.sleep(:rand.uniform(20))
    :ok = IO.binwrite(file, id <> "\n")
    if System.get_env("SYNC") != "no", do: :ok = :file.sync(file)
    IO.inspect({id, make_ref(), System.os_time()})
    ""
  end
end

file = File.open!("ids", [:append])
{:ok, listener} = :gen_tcp.listen(8000, [:binary, active: false, reuseaddr: true])

for {:ok, peer} <- Stream.repeatedly(fn -> :gen_tcp.accept(listener) end),
    do: spawn(fn -> Notes.serve(peer, file) end)
