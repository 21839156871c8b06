# Jobs in bulk, a scheduled job, a retry, and a job that ends in the dead set.
require 'sidekiq'
require 'sidekiq/api'
require 'sidekiq/cli'
ENV['REDIS_URL'] = "redis://127.0.0.1:#{ARGV[0]}"
Sidekiq.logger.level = :fatal
Sidekiq.options[:poll_interval_average] = 0.2
DONE = Queue.new

class Double
  include Sidekiq::Worker
  def perform(number) = DONE << number * 2
end

class Flaky
  include Sidekiq::Worker
  sidekiq_retry_in { 1 }
  def perform
    tries = Sidekiq.redis { |redis| redis.incr('tries') }
    tries < 2 ? raise('refused') : DONE << tries
  end
end

class Bad
  include Sidekiq::Worker
  sidekiq_options retry: 0
  def perform = raise('refused')
end

require 'sidekiq/launcher'
Sidekiq::Launcher.new(Sidekiq.options.merge!(queues: ['default'], concurrency: 4, identity: 'test')).run
Double.perform_bulk((0...200).map { |number| [number] })
sum = Array.new(200) { DONE.pop }.sum
start = Time.now
Double.perform_in(1, 21)
scheduled = DONE.pop
delayed = Time.now - start >= 1
Flaky.perform_async
tries = DONE.pop
Bad.perform_async
sleep 0.05 until Sidekiq::DeadSet.new.size > 0
puts "sum=#{sum} scheduled=#{scheduled} delayed=#{delayed} tries=#{tries} dead=#{Sidekiq::DeadSet.new.map(&:klass).join} processes=#{Sidekiq::ProcessSet.new.size}"
$stdout.flush
exit!(0)
