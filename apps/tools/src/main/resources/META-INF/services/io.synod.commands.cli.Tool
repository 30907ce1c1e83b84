io.synod.tools.demo.DemoCommand
io.synod.tools.bench.BenchCommand
io.synod.tools.figures.FiguresCommand
io.synod.tools.sim.SimCommand
io.synod.tools.history.HistoryCommand
io.synod.tools.torture.TortureCommand
io.synod.tools.play.PlayCommand
io.synod.tools.compare.CompareCommand
