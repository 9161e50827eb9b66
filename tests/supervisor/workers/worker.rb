# SPDX-License-Identifier: Apache-2.0
require 'socket'
$stdout.sync = true
Array.new(3) do
  Thread.new do
    store = TCPSocket.new('store', 6379)
    loop do
      store.write "INCR jobs\r\n"
      puts "job #{store.gets[1..].to_i} done #{Time.now.to_f} #{Object.new} #{'a'.hash}"
      sleep rand / 2
    end
  end
end.each(&:join)
