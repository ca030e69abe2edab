# Reads rows.txt and then the result file of `part`, for table.awk and plot.awk.
#
#   row_count, figure[row], title[row], target[row], panel[row], series[row]      the part's rows, from 1
#   size_name, size_count, size[column]                                           its sizes in ascending order, from 1
#   value[figure, size], unit[figure], conditions                                 its results and their first line
function refuse(cause) {
  print "error: " FILENAME ":" FNR ": " cause > "/dev/stderr"
  refused = 1
  exit 1
}

function add_size(new,   column) {
  if (new in known_size) return
  known_size[new]
  for (column = ++size_count; column > 1 && size[column - 1] > new; column--) size[column] = size[column - 1]
  size[column] = new
}

FILENAME == ARGV[1] {
  split($0, field, / *\| */)
  if (field[1] != part) next
  if (field[2] == "size") { size_name = field[3]; next }
  if (field[4] != "" && field[4] !~ /^(linear|<= [0-9.]+x?|= [0-9.]+)$/) refuse("unknown target " field[4])
  known_figure[field[2]]
  figure[++row_count] = field[2]; title[row_count] = field[3]; target[row_count] = field[4]
  split(field[5], plotted, /: /)
  panel[row_count] = plotted[1]; series[row_count] = plotted[2]
  next
}

/^#/ { if (FNR == 1) conditions = substr($0, 3); next }

{
  if (split($0, field, "\t") != 4 || field[2] !~ /^[0-9]+$/ || field[3] !~ /^-?[0-9]+(\.[0-9]+)?$/)
    refuse("expected figure, size, value and unit, separated by tabs")
  if (!(field[1] in known_figure)) {
    print "warning: " ARGV[1] " has no row for the figure " field[1] > "/dev/stderr"
    known_figure[field[1]]
    figure[++row_count] = field[1]; title[row_count] = field[1]
  }
  add_size(field[2] + 0)
  value[field[1], field[2] + 0] = field[3] + 0
  unit[field[1]] = field[4]
}

END { if (refused) exit 1 }
