# Prints a gnuplot script that draws a part's results as SVG, one panel per cost. Follows results.awk.
function quoted(text) {
  gsub(/'/, "''", text)
  return "'" text "'"
}

function short(x) { return x >= 1e6 ? x / 1e6 "M" : x >= 1e3 ? x / 1e3 "k" : x }

# Linear axes from zero: a constant cost is a level line, and a linear one a straight line.
function draw(name,   row, column, plots, count, highest, label, x) {
  for (row = 1; row <= row_count; row++) {
    if (panel[row] != name || !(figure[row] in unit)) continue
    print "$row" row " << EOD"
    for (column = 1; column <= size_count; column++) {
      if (!((figure[row], size[column]) in value)) continue
      x = value[figure[row], size[column]]
      print size[column], x
      if (x > highest) highest = x
    }
    print "EOD"
    plots = plots (count++ ? ", " : "") "$row" row " with linespoints linestyle " count " title " quoted(series[row])
    label = unit[figure[row]] == "count" ? name : name " (" unit[figure[row]] ")"
  }
  print "set title " quoted(label)
  print "set yrange [0:" (highest > 0 ? highest * 1.35 : 1) "]"
  print (count > 1 ? "set key top left horizontal reverse Left samplen 2" : "unset key")
  print "plot " plots
}

END {
  for (row = 1; row <= row_count; row++) {
    if (panel[row] == "" || !(figure[row] in unit) || panel[row] in seen) continue
    seen[panel[row]]
    panels[++panel_count] = panel[row]
  }
  lines = int((panel_count + 1) / 2)
  for (column = 1; column <= size_count; column++)
    if (column == 1 || size[column] - size[column - 1] >= size[size_count] / 10)
      tics = tics (tics == "" ? "" : ", ") quoted(short(size[column])) " " size[column]
  print "set terminal svg size 880," 270 * lines " font 'sans-serif,13' noenhanced background 'white'"
  print "set border 3 linecolor '#666666'; set tics nomirror out; set grid ytics linetype 1 linecolor '#e4e4e4'"
  split("#0072b2 #d55e00 #009e73 #cc79a7", colors, " ")
  for (i = 1; i <= 4; i++) print "set style line " i " linecolor '" colors[i] "' linewidth 2 pointsize 0.7 pointtype " 3 + 2 * i
  print "set xlabel " quoted(size_name) "; set xrange [0:" size[size_count] * 1.05 "]; set xtics (" tics ")"
  print "set lmargin 9; set multiplot layout " lines ",2"
  for (i = 1; i <= panel_count; i++) draw(panels[i])
  print "unset multiplot"
}
